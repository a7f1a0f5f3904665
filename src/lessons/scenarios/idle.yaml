lesson: 1
title: A cluster at rest
stops:
  - name: A cluster at rest
    say: Nothing is asked for. Every part watches the API server, and waits.
