standby   = true
retention = 7
