services:
  db:
    restart: always
    shm_size: 256m
