lesson: 2
revision: 3
title: API versions and custom kinds
tagline: What does "no matches for kind" mean?
description: You rescue a manifest whose API version has been removed, and teach the cluster a new kind of object.
minutes: 7
parts: [apiserver]
explainedIn: [api-server, controller-manager]
learned:
  - Move a manifest from a removed API version to the current one.
  - Add a kind with a CustomResourceDefinition, and find out its fields.
commands:
  - run: kubectl api-resources
    text: List the kinds that this cluster knows, with their versions
  - run: kubectl get crds
    text: List the kinds that have been added
  - run: kubectl explain sale.spec
    text: Show the fields of a kind
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: extensions/v1beta1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 2
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: orrery/shop:1.1
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
  definition.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: sales.shop.example }
    spec:
      group: shop.example
      names: { kind: Sale, plural: sales }
      scope: Namespaced
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    percent: { type: integer, maximum: 50 }
                    replicas: { type: integer }
  sale.yaml: |
    apiVersion: shop.example/v1
    kind: Sale
    metadata: { name: summer }
    spec:
      percent: 20
      replicas: 4
stops:
  - name: A file from the attic
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    edit: shop.yaml
    mark: apiVersion
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl create service nodeport shop --tcp=80:8080
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: ended, count: 6.. }
    assumes: { intro: [shop] }
    intro: You are rebuilding the shop in a new cluster, from a file that has worked for years. Its first line names the version of the API that it was written for.
    tasks:
      - text: Apply the file.
        told: [shop]
        until: { output: no matches for kind }
        solution:
          - write:
              shop.yaml: |
                apiVersion: extensions/v1beta1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  replicas: 2
                  template:
                    metadata: { labels: { app: shop } }
                    spec:
                      containers:
                        - name: shop
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
          - kubectl apply -f shop.yaml || true
      - text: 'Ask which version this cluster has: `kubectl api-resources | grep Deployment`.'
        mark: apps/v1
        until: { output: apps/v1 }
        solution: [kubectl api-resources | grep Deployment]
    say: A beta version is first deprecated, which prints a warning, and some releases later it is removed.

  - name: More than a new first line
    edit: shop.yaml
    speed: 2
    assumes: { intro: [shop, requests], say: [shop, requests] }
    intro: Fields can change between versions too. In `apps/v1`, a Deployment has to say which pods are its own.
    example: |
      spec:
        selector: { matchLabels: { app: shop } }
    tasks:
      - text: Bring the file up to date, and open the shop.
        told: [shop]
        until:
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 2 } } }
          - { endpoints: shop }
          - { file: shop.yaml, contains: [apps/v1, selector] }
          - { load: failing, count: 0 }
        hints:
          - when: { output: spec.selector, latest: true }
            text: The version is right. Now add the selector, aligned with `replicas`.
          - text: 'Begin with `apiVersion: apps/v1`.'
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  replicas: 2
                  selector: { matchLabels: { app: shop } }
                  template:
                    metadata: { labels: { app: shop } }
                    spec:
                      containers:
                        - name: shop
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
          - kubectl apply -f shop.yaml
    say: The shop is open. Take deprecation warnings seriously before you upgrade a cluster.

  - name: A kind of your own
    edit: [definition.yaml, sale.yaml]
    mark: 'kind: Sale'
    assumes: { say: [2] }
    intro: The same error appears for a kind that the cluster has never heard of. A CustomResourceDefinition (CRD) adds one. This one adds the kind `Sale`.
    question:
      ask: 'You install only a CRD, and create an object of its kind with `replicas: 4`. What does the cluster do?'
      answers:
        - text: It runs four pods
          reply: A field means nothing until a controller reads it, and a CRD does not come with a controller.
          happens: { pods: all, are: new }
        - text: It only stores the object
          right: true
          happens: [{ succeeds: kubectl get sale summer }, { pods: all, are: new, count: 0 }]
        - text: It refuses an object that nobody handles
          reply: The API server does not know who will read an object.
          happens: { succeeds: kubectl get sale summer, count: 0 }
      evidence:
        text: The Sale exists, and there are still two pods.
    tasks:
      - text: Apply `definition.yaml`.
        told: [CustomResourceDefinition]
        until: { objects: CustomResourceDefinition/sales.shop.example, where: { status.conditions.Established.status: true } }
        solution: [kubectl apply -f definition.yaml]
      - text: Apply `sale.yaml`, and run `kubectl get sales`.
        target: false
        told: [kubectl get, Sale]
        until:
          - { ran: kubectl get, strict: true, contains: summer }
          - { objects: Sale/summer }
        solution: [kubectl apply -f sale.yaml, kubectl get sales]
    say: A controller that acts on a custom kind is called an operator. You install it separately, usually as a Deployment.

  - name: Too good to be true
    edit: sale.yaml
    mark: percent
    prepare:
      - write:
          sale.yaml: |
            apiVersion: shop.example/v1
            kind: Sale
            metadata: { name: summer }
            spec:
              percent: 90
              replicas: 4
    prepareReason: A colleague works on the same file.
    intro: 'A colleague wants to give 90% off. The definition of `percent` has `maximum: 50`, but no operator is there to check it.'
    question:
      ask: A CRD allows a field to be at most 50, and no operator runs. You apply the value 90. What is stored?
      answers:
        - text: The old value stays
          right: true
          happens: { output: is invalid }
        - text: 90, because nobody checks
          reply: The API server checks the schema itself, as it does for its own kinds.
          happens: { succeeds: kubectl get sale summer -o yaml, contains: 'percent: 90' }
        - text: The highest allowed value
          reply: A wrong value is never corrected. The whole change is refused.
          happens: { succeeds: kubectl get sale summer -o yaml, contains: 'percent: 50' }
      evidence:
        text: The API server refused 90, and named the field.
    tasks:
      - text: Apply the file.
        until: { output: is invalid }
        solution:
          - write:
              sale.yaml: |
                apiVersion: shop.example/v1
                kind: Sale
                metadata: { name: summer }
                spec:
                  percent: 90
                  replicas: 4
          - kubectl apply -f sale.yaml || true
    say: Custom kinds get the same checks, permissions and kubectl commands as built-in ones.

  - name: Plan the winter sale
    edit: sale.yaml
    intro: When you meet a kind that you do not know, the cluster can tell you its fields.
    example: kubectl explain sale.spec
    tasks:
      - text: Store a second Sale named `winter`, with the largest discount that is allowed.
        told: [winter, Sale]
        until:
          - { objects: Sale/winter, where: { spec.percent: 50 } }
          - { objects: Sale/summer }
        hints:
          - text: Change the name, and set `percent` to 50.
        solution:
          - write:
              sale.yaml: |
                apiVersion: shop.example/v1
                kind: Sale
                metadata: { name: winter }
                spec:
                  percent: 50
                  replicas: 4
          - kubectl apply -f sale.yaml
    say: 'Gateways and HTTPRoutes come into a cluster in just this way: as CRDs, with a controller.'
