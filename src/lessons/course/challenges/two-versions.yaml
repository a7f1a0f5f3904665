lesson: 2
revision: 3
title: Two versions at once
description: Every other visitor sees the old version.
topic: workloads
difficulty: medium
domains: [ckad/deployment, ckad/networking]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  label: [slot, track, colour]
  old: [blue, green]
  new: [blue, green]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app-$old }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app, $label: $old } }
      template:
        metadata: { labels: { app: $app, $label: $old } }
        spec:
          containers:
            - { name: web, image: 'gcr.io/google-samples/hello-app:1.0' }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app-$new }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app, $label: $new } }
      template:
        metadata: { labels: { app: $app, $label: $new } }
        spec:
          containers:
            - { name: web, image: 'gcr.io/google-samples/hello-app:2.0' }
stops:
  - name: Two versions at once
    prepare:
      - apply: app.yaml
      - kubectl create service nodeport $app --tcp=80:8080
      - wait: { rules: $app, count: 4 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
    view: idea/cluster
    show: [workers, users, services, versions]
    intro: A blue-green release should have moved all visitors of `$app` to version 2.0. Version 1.0 has to keep running, so that you can switch back at once.
    wrongPage: 'Version: 1.0.0'
    goal:
      text: Only 2.0 answers, and 1.0 keeps running
      until:
        - { rules: $app, count: 1.. }
        # Ten test requests can all miss the old pods by chance.
        - { objects: EndpointSlice, where: { metadata.ownerReferences.0.name: $app, endpoints.*.targetRef.name: { contains: $app-$old- } }, count: 0 }
        - { reaches: Service/default/$app, contains: 'Version: 2.0.0' }
      seconds: 3
      also:
        - { objects: Deployment, where: { status.readyReplicas: { atLeast: 2 }, spec.template.spec.containers.0.image: { contains: 'hello-app:1.0' } } }
        - { objects: Deployment, where: { status.readyReplicas: { atLeast: 2 }, spec.template.spec.containers.0.image: { contains: 'hello-app:2.0' } } }
      unmet: Only 2.0 answers, but each version has to keep a Deployment with two ready pods.
      hints:
        - text: Compare `kubectl get service $app -o wide` with `kubectl get deployments -o wide`.
          mark: $label=
        - text: A Service knows nothing of Deployments. It takes every pod that has all the labels of its selector.
        - text: Add the label that only the new pods have.
      solution:
        - kubectl set selector service $app app=$app,$label=$new
      cause:
        view: idea/labels/Service/default/$app
        look: [Service/default/$app]
        commands:
          - { run: kubectl get service $app -o wide, mark: app=$app, text: The selector has only the label that both versions share. }
          - { run: kubectl get pods -L $label, mark: ' $old', text: These old pods match it too. }
      wrongFixes:
        - text: Scaling the old version to zero takes away the quick way back.
          do: [kubectl scale deployment $app-$old --replicas=0]
        - text: Updating the old Deployment leaves no 1.0 to return to.
          do: ['kubectl set image deployment/$app-$old web=gcr.io/google-samples/hello-app:2.0']
    say: The selector matched both Deployments. In a blue-green release, the switch is one label in the Service’s selector.
