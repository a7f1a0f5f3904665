lesson: 1
title: A container that keeps failing
stops:
  - name: A container that keeps failing
    do:
      - apply: crash-loop.yaml
    say: The pod stays on its node. Its kubelet keeps trying, and waits longer each time.
