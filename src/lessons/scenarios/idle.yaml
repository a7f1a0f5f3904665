lesson: 1
title: A cluster at rest
stops:
  - name: A cluster at rest
    say: Nothing has been applied. Every component watches the API server, and waits.
