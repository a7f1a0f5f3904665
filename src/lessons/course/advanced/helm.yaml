lesson: 2
revision: 3
title: Helm
tagline: How do I install an app as one package?
description: You install the shop from a chart, upgrade it, roll it back, and add an app that somebody else has packaged.
minutes: 8
parts: [kubectl]
explainedIn: [kubectl, rollout]
learned:
  - Install a chart with your own values.
  - Upgrade a release without losing its values, and roll it back.
  - Find a chart in a repository.
commands:
  - run: helm show values ./chart
    text: List what a chart lets you set
  - run: helm install shop ./chart --set replicas=3
    text: Install a chart as a release
  - run: helm upgrade shop ./chart --reuse-values --set tag=1.1
    text: Change one value, and keep the others
  - run: helm rollback shop
    text: Go back to the previous revision
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  Chart.yaml: |
    apiVersion: v2
    name: shop
    version: 1.0.0
  values.yaml: |
    replicas: 1
    tag: '1.0'
    greeting: Welcome to the shop
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: {{ .Values.replicas }}
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: orrery/shop:{{ .Values.tag }}
              env:
                - name: GREETING
                  value: {{ .Values.greeting | quote }}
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
stops:
  - name: A shop in a box
    view: idea/cluster
    show: [workers, users, objects, versions]
    objects: [used, Secret]
    speed: 2
    prepare:
      - mkdir -p chart/templates && mv Chart.yaml values.yaml chart && mv shop.yaml chart/templates
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: ended, count: 4.. }
    assumes: { intro: [shop, requests] }
    intro: 'You open a branch abroad. Its customers are waiting, and its cluster is empty. Luckily the shop comes as a chart: manifests with blanks, which Helm fills with values.'
    example: |
      replicas: {{ .Values.replicas }}
    tasks:
      - text: 'See what you can set: `helm show values ./chart`.'
        told: all
        until: { ran: helm show values, strict: true }
        solution: [helm show values ./chart]
      - text: Run `helm install shop ./chart --set replicas=3,greeting=Bonjour`.
        told: [shop]
        until:
          - { pods: app=shop, are: ready, count: 3, where: { spec.containers.0.env.0.value: Bonjour } }
          - { load: failing, count: 0 }
          - { succeeds: helm get manifest shop, contains: ['replicas: 3', Bonjour] }
        hints:
          - when: { any: [{ objects: Deployment/shop, where: { spec.replicas: { not: 3 } } }, { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.0.value: { not: Bonjour } } }] }
            text: A value is missing or misspelt, which Helm does not notice. Run `helm uninstall shop`, and try again.
        solution: ['helm install shop ./chart --set replicas=3,greeting=Bonjour']
    say: One command created the Deployment and its Service. An installed chart is called a release.

  - name: A new version
    speed: 2
    assumes: { intro: [shop], say: [2] }
    intro: Version 1.1 is out. `helm upgrade` fills the blanks again, and applies the result.
    question:
      ask: You installed a chart with `--set replicas=3`, and upgrade it with only `--set tag=1.1`. How many replicas does it have?
      answers:
        - text: Three, as before
          reply: Almost everyone expects that. But as soon as you set any value, Helm starts again from the chart's defaults.
          happens: { objects: Deployment/shop, where: { spec.replicas: 3 } }
        - text: The chart's default
          right: true
          happens: { objects: Deployment/shop, where: { spec.replicas: 1 } }
        - text: None, because the value is empty
          reply: A value that you do not set comes from the chart's `values.yaml`.
          happens: { objects: Deployment/shop, where: { spec.replicas: 0 } }
      evidence:
        text: One pod is left, and it no longer speaks French.
    tasks:
      - text: Run `helm upgrade shop ./chart --set tag=1.1`.
        told: [shop]
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: ready }
          - { succeeds: helm get manifest shop, contains: 'shop:1.1' }
          - { pods: app=shop, are: leaving, count: 0 }
        solution: [helm upgrade shop ./chart --set tag=1.1]
    say: Your two values are gone. Luckily, Helm keeps the earlier revisions of a release.
    sayIf: { objects: Deployment/shop, where: { spec.replicas: 1, spec.template.spec.containers.0.env.0.value: { not: Bonjour } } }

  - name: Go back
    speed: 2
    assumes: { intro: [shop, 2], say: [2, 3] }
    intro: The install was revision 1, and the upgrade was revision 2.
    question:
      ask: A release is at revision 2, and you roll it back to revision 1. What does its history list then?
      answers:
        - text: Only revision 1
          reply: A rollback erases nothing, so you can even undo the rollback.
          happens: { objects: Secret, where: { metadata.labels.owner: helm }, count: 1 }
        - text: Revisions 1 and 2, with 1 in use
          reply: The history only moves forward. Helm installs a copy of revision 1.
          happens: { objects: Secret, where: { metadata.labels.owner: helm }, count: 2 }
        - text: Revisions 1, 2 and 3
          right: true
          happens: { objects: Secret, where: { metadata.labels.owner: helm }, count: 3 }
      evidence:
        text: The last line says `Rollback to 1`.
    tasks:
      - text: Run `helm rollback shop 1`.
        told: [helm rollback, shop]
        until:
          - { ran: helm rollback, strict: true }
          - { pods: app=shop, are: ready, count: 3, where: { spec.containers.0.env.0.value: Bonjour } }
          - { pods: app=shop, are: leaving, count: 0 }
        solution: [helm rollback shop 1]
      - text: Run `helm history shop`.
        mark: Rollback to
        told: [helm history]
        until: { ran: helm history, strict: true, contains: Rollback }
        solution: [helm history shop]
    say: Three pods say "Bonjour" again. A rollback restores the manifests, but never your data.

  - name: Upgrade with care
    speed: 2
    assumes: { intro: [3] }
    intro: With `--reuse-values`, an upgrade starts from the values that the release has now. Teams usually keep theirs in a file, and pass it with `-f`.
    tasks:
      - text: Upgrade to version 1.1, and keep the three pods and the greeting.
        until:
          - { ran: helm upgrade, strict: true }
          - { pods: app=shop, are: ready, count: 3, where: { spec.containers.0.image: 'orrery/shop:1.1', spec.containers.0.env.0.value: Bonjour } }
          - { succeeds: helm get manifest shop, contains: ['shop:1.1', 'replicas: 3', Bonjour] }
          - { pods: app=shop, are: leaving, count: 0 }
        hints:
          - when: { any: [{ ran: kubectl set, strict: true, latest: true }, { ran: kubectl scale, strict: true, latest: true }] }
            text: Helm does not record a change that you make with kubectl. Use `helm upgrade`.
          - when: { objects: Deployment/shop, where: { spec.replicas: 1 } }
            text: The values are gone again. Run `helm rollback shop 1`, and then add `--reuse-values` to the upgrade.
          - text: Repeat `helm upgrade shop ./chart --set tag=1.1`, with one more flag.
        solution: [helm upgrade shop ./chart --reuse-values --set tag=1.1]
    say: The branch has the new version, and its own settings.

  - name: Somebody else's chart
    objects: [used]
    speed: 5
    prepare:
      - helm repo add orrery https://charts.orrery.example
    assumes: { intro: [shop] }
    intro: The shop needs Redis for its baskets. Most charts are written by others, and come from a repository. The repository `orrery` has been added with `helm repo add`.
    docker: A repository is to charts what Docker Hub is to images.
    example: helm search repo orrery
    tasks:
      - text: Find the chart for Redis, and install it under a name of your choice.
        until:
          - { objects: StatefulSet, namespace: '*', where: { status.readyReplicas: { atLeast: 1 }, spec.template.spec.containers.0.image: { contains: redis } } }
          - { succeeds: helm list -A, contains: cache- }
          - { endpoints: shop }
        hints:
          - when: { output: cannot reuse a name, latest: true }
            text: A release with that name exists. Choose another, such as `baskets`.
          - text: '`helm install` takes a release name of your choice, and then the chart''s name from the search.'
        solution: [helm search repo orrery, helm install baskets orrery/cache]
    say: You got Redis with a disk and a password, and wrote no YAML. Parts of the cluster, such as Ingress controllers, are installed in the same way.
