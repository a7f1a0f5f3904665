lesson: 2
revision: 2
title: A pod that needs time to be ready
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A pod that needs time to be ready
    do:
      - apply: readiness.yaml
    say: "Running is not enough: a Service leads only to pods that are ready."
