lesson: 2
revision: 2
title: A cluster at rest
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A cluster at rest
    say: Nothing has been applied. Every component watches the API server, and waits.
