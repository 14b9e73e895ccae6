services:
  app:
    image: shop
    restart: always
    environment:
      MODE: fast
