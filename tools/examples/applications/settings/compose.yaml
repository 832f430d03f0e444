services:
  settings:
    build: .
    restart: unless-stopped
    environment:
      SETTINGS_FILE: /data/settings.json
    ports:
      - "8080:8080"
    volumes:
      - settings-data:/data

volumes:
  settings-data:
