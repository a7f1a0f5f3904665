lesson: 1
title: A Deployment and its Service
stops:
  - name: A Deployment and its Service
    do:
      - apply: web.yaml
    say: Three replicas run behind one address. Every component did its share by watching the API server.
