lesson: 2
revision: 3
title: Kustomize
tagline: How do test and production share their files?
description: You keep one description of the shop, and write down only what differs in production.
minutes: 7
parts: [kubectl]
explainedIn: [kubectl]
learned:
  - Change replicas and images in an overlay, without touching the base.
  - Roll out a changed setting with a generated ConfigMap.
commands:
  - run: kubectl kustomize
    text: Print what the overlay in this folder would apply
  - run: kubectl apply -k .
    text: Apply an overlay
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 1
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: web
              image: orrery/shop:1.0
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
              lifecycle: { preStop: { sleep: { seconds: 2 } } }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec:
      type: NodePort
      selector: { app: shop }
      ports: [{ port: 80, targetPort: 8080 }]
  base.yaml: |
    resources: [shop.yaml]
    configMapGenerator:
      - name: shop-config
        literals: [GREETING=Test shop. Do not order!]
  kustomization.yaml: |
    resources: [base]
    replicas:
      - { name: shop, count: 3 }
stops:
  - name: The wrong copy
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    wrongPage: Do not order
    edit: kustomization.yaml
    prepare:
      - kubectl create secret generic payment --from-literal=key=teapot123
      - mkdir base && mv shop.yaml base && mv base.yaml base/kustomization.yaml
      - kubectl apply -k base
      - wait: { endpoints: shop }
      - sleep 3
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: ended, count: 8.. }
    assumes: { intro: [shop, 3] }
    intro: 'Somebody applied the test files to the real shop. With Kustomize there are no copies to mix up: one base, and an overlay that lists only what differs.'
    example: |
      # base/shop.yaml
      kind: Deployment
      spec:
        replicas: 1
    docker: An overlay is like `compose.override.yaml`.
    tasks:
      - text: The overlay for the real shop asks for three replicas. Apply it.
        mark: count
        told: [shop]
        until:
          - { pods: app=shop, are: ready, count: 3 }
          - &applied { succeeds: kubectl diff -k . }
          - { objects: Deployment/shop, where: { metadata.annotations.kubectl.kubernetes.io/last-applied-configuration: { contains: '"replicas":3' } } }
        hints:
          - when: { ran: kubectl scale, strict: true, latest: true }
            text: 'Let the overlay set the number: `kubectl apply -k .`'
          - when: { ran: kubectl apply -f, strict: true, contains: error, latest: true }
            text: An overlay is not a manifest. `kubectl apply -k .` names its folder instead.
        solution:
          - write:
              kustomization.yaml: |
                resources: [base]
                replicas:
                  - { name: shop, count: 3 }
          - kubectl apply -k .
      - text: 'See what was sent to the cluster: `kubectl kustomize`.'
        mark: 'replicas:'
        told: all
        until: { ran: kubectl kustomize, strict: true }
        solution: [kubectl kustomize]
    say: kubectl merged the two on your computer, and sent ordinary manifests. The base still says one replica.
    sayIf: { file: base/shop.yaml, contains: 'replicas: 1' }

  - name: The right greeting
    wrongPage: Do not order
    edit: kustomization.yaml
    mark: GREETING
    speed: 2
    prepare:
      - write:
          kustomization.yaml: |
            resources: [base]
            replicas:
              - { name: shop, count: 3 }
            configMapGenerator:
              - name: shop-config
                behavior: merge
                literals: [GREETING=Welcome to the real shop]
    assumes: { intro: [requests], say: [3] }
    intro: Customers still read "Do not order!" That greeting comes from a ConfigMap which Kustomize generates, and the overlay now replaces it.
    question:
      ask: Pods read a generated ConfigMap as variables. You change a value and apply the overlay. When do they get it?
      answers:
        - text: Only when you restart them yourself
          reply: That is true of a handwritten ConfigMap. A generated one gets a new name, which changes the pod template.
          happens: { reaches: Service/default/shop, contains: Do not order }
        - text: Now, through a rolling update
          right: true
          happens: { pods: app=shop, are: new, count: 3 }
        - text: Now, in the running pods
          reply: The variables of a running container never change. You need new pods for that.
          happens: { pods: app=shop, are: old, count: 3 }
      evidence:
        text: All three pods were replaced.
    tasks:
      - text: Apply the overlay.
        told: [ConfigMap]
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: ready, count: 3 }
          - { objects: ConfigMap, are: new }
          - *applied
          - { pods: app=shop, are: leaving, count: 0 }
        solution:
          - write:
              kustomization.yaml: |
                resources: [base]
                replicas:
                  - { name: shop, count: 3 }
                configMapGenerator:
                  - name: shop-config
                    behavior: merge
                    literals: [GREETING=Welcome to the real shop]
          - kubectl apply -k .
    say: The ConfigMap's name ends in a hash of its content, so every new value starts a rollout.

  - name: A release with a slip
    show: [workers, users, objects, versions]
    edit: kustomization.yaml
    mark: web
    prepareReason: A colleague works on the same file.
    example: &container |
      # base/shop.yaml
      containers:
        - name: web
          image: orrery/shop:1.0
    speed: 2
    prepare:
      - write:
          kustomization.yaml: |
            resources: [base]
            replicas:
              - { name: shop, count: 3 }
            configMapGenerator:
              - name: shop-config
                behavior: merge
                literals: [GREETING=Welcome to the real shop]
            images:
              - { name: web, newTag: '1.1' }
    assumes: { say: ['1.0'] }
    intro: "`images` swaps the tag of an image. A colleague wrote the container's name, `web`, where the image's name belongs."
    question:
      ask: An overlay names an image that the base does not use. What happens when you apply it?
      answers:
        - text: Nothing changes, and there is no error
          right: true
          happens: [{ output: shop unchanged, strict: true }, { pods: app=shop, are: new, count: 0 }]
        - text: kubectl stops with an error
          reply: That would be kinder. But an entry that matches no image is silently skipped.
          happens: { output: 'error:' }
        - text: New pods fail to download that image
          reply: The name is only what Kustomize searches for. It never gets into a pod.
          happens: { pods: app=shop, are: new }
      evidence:
        text: The terminal says `unchanged`, and the pods still run 1.0.
    tasks:
      - text: Apply the overlay as it is.
        told: [web]
        until: { ran: kubectl apply -k, strict: true }
        solution:
          - write:
              kustomization.yaml: |
                resources: [base]
                replicas:
                  - { name: shop, count: 3 }
                configMapGenerator:
                  - name: shop-config
                    behavior: merge
                    literals: [GREETING=Welcome to the real shop]
                images:
                  - { name: web, newTag: '1.1' }
          - kubectl apply -k .
    say: Kustomize does not warn you, so read the result with `kubectl kustomize` before you rely on it.

  - name: Release it properly
    wrongPage: Do not order
    edit: kustomization.yaml
    speed: 2
    example: *container
    assumes: { intro: [4, requests] }
    intro: The customers are waiting for version 1.1, and the weekend needs a fourth pod. Other teams use the base, so it has to stay as it is.
    tasks:
      - text: Run four pods of version 1.1, and change only the overlay.
        until:
          - { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.image: 'orrery/shop:1.1' } }
          - &base { file: base/shop.yaml, contains: ['shop:1.0', 'replicas: 1'] }
          - *applied
          - { reaches: Service/default/shop, contains: Do not order, count: 0 }
          - { pods: app=shop, count: 4 }
          - { pods: app=shop, are: leaving, count: 0 }
        hints:
          - when: { any: [{ ran: kubectl set image, strict: true, latest: true }, { ran: kubectl scale, strict: true, latest: true }] }
            text: That lasts only until the next `kubectl apply -k`. Put the change into the overlay.
          - when: { not: *base }
            text: The base has changed. Put `orrery/shop:1.0` and its one replica back.
          - text: "The image's name is the part before the colon in the base: `orrery/shop`."
        solution:
          - write:
              kustomization.yaml: |
                resources: [base]
                replicas:
                  - { name: shop, count: 4 }
                configMapGenerator:
                  - name: shop-config
                    behavior: merge
                    literals: [GREETING=Welcome to the real shop]
                images:
                  - { name: orrery/shop, newTag: '1.1' }
          - kubectl apply -k .
    say: One short file says everything that is special about production. Overlays can also set a `namespace`, and change any field with `patches`.
