lesson: 1
title: A Deployment and its Service
stops:
  - name: A Deployment and its Service
    do:
      - apply: web.yaml
    say: Three copies run behind one address. Every part did its share by watching the API server.
