services:
  api:
    image: example/api
    ports: ['8080:8080']
    environment:
      DATABASE_URL: postgres://db:5432/shop
  db:
    image: postgres:16
