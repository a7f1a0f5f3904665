lesson: 1
title: A rolling update to an image that does not exist
stops:
  - name: A rolling update to an image that does not exist
    prepare:
      - apply: rollout-good.yaml
    do:
      - apply: rollout-bad.yaml
    say: The update is stuck, and the old pods go on serving.
