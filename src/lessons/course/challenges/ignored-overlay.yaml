lesson: 2
revision: 3
title: The overlay has no effect
description: Kustomize reports no error, and changes nothing.
topic: workloads
difficulty: medium
domains: [ckad/deployment, cka/architecture]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  tag: ['1.27', '1.28', '1.29']
files:
  deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          containers:
            - { name: web, image: 'nginx:1.26' }
  kustomization.yaml: |
    resources:
      - ../base
    images:
      - name: web
        newTag: '$tag'
stops:
  - name: The overlay has no effect
    prepare:
      - "mkdir base prod && mv deployment.yaml base && mv kustomization.yaml prod && echo 'resources: [deployment.yaml]' > base/kustomization.yaml"
      - kubectl apply -k prod
      - wait: { pods: app=$app, are: ready, count: 2 }
      - sleep 3
    view: idea/rollout/Deployment/default/$app
    intro: The overlay in `~/prod` should run `$app` with `nginx:$tag`. After `kubectl apply -k prod`, the pods still have 1.26. Other teams use `~/base`, so leave it as it is.
    goal:
      text: The overlay deploys nginx:$tag
      until: { pods: app=$app, are: ready, count: 2.., where: { spec.containers.0.image: 'nginx:$tag' } }
      seconds: 1
      also:
        - { file: base/deployment.yaml, contains: 'nginx:1.26' }
        - { succeeds: kubectl kustomize prod, contains: 'image: nginx:$tag' }
        - { succeeds: kubectl kustomize base, contains: 'image: nginx:1.26' }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
        - objects: Deployment/$app
          where:
            spec.template.spec.containers.*.image: { contains: 'nginx:$tag' }
      unmet: The pods have the new image, but it has to come from the overlay, and the base has to keep 1.26.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Compare `kubectl kustomize prod` with `cat prod/kustomization.yaml`.
          mark: 'image:'
        - text: An entry of `images` matches by the name of the image, not by that of the container. One that matches nothing is ignored.
        - text: Name the image, and apply the overlay again.
      solution:
        - "sed -i 's/name: web/name: nginx/' prod/kustomization.yaml"
        - kubectl apply -k prod
      cause:
        view: apps
        look: [Deployment/default/$app]
        commands:
          - { run: 'kubectl kustomize prod | grep -A2 containers', mark: 'nginx:1.26', text: The overlay’s output still has the old tag. }
          - { run: cat prod/kustomization.yaml, mark: 'name: web', text: No image is called `web`. }
      wrongFixes:
        - text: '`kubectl set image` is undone by the next `kubectl apply -k`.'
          do: ['kubectl set image deployment/$app web=nginx:$tag']
        - text: Editing the base changes the version for every other overlay too.
          do: [sed -i s/1.26/$tag/ base/deployment.yaml, kubectl apply -k prod]
    say: The overlay named the container instead of the image. `kubectl kustomize` shows what would be applied, so read that first.
