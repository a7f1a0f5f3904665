lesson: 2
revision: 2
title: A container that keeps failing
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A container that keeps failing
    do:
      - apply: crash-loop.yaml
    say: The pod stays on its node. Its kubelet keeps trying, and waits longer each time.
