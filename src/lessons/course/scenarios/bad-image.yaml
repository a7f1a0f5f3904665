lesson: 2
revision: 2
title: A rolling update to an image that does not exist
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A rolling update to an image that does not exist
    prepare:
      - apply: rollout-good.yaml
    do:
      - apply: rollout-bad.yaml
    say: The update is stuck, and the old pods go on serving.
