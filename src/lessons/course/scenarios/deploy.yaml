lesson: 2
revision: 2
title: A Deployment and its Service
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A Deployment and its Service
    do:
      - apply: web.yaml
    say: Three replicas run behind one address. Every component did its share by watching the API server.
