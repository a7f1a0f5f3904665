lesson: 2
revision: 3
title: A manifest from another time
description: It worked for years, and this cluster rejects it.
topic: workloads
difficulty: easy
domains: [ckad/observability, ckad/deployment]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  version: [extensions/v1beta1, apps/v1beta1]
  replicas: 2..4
files:
  app.yaml: |
    apiVersion: $version
    kind: Deployment
    metadata:
      name: $app
    spec:
      replicas: $replicas
      template:
        metadata:
          labels:
            app: $app
        spec:
          containers:
            - name: web
              image: nginx:1.27
stops:
  - name: A manifest from another time
    prepare:
      - kubectl create service nodeport $app --tcp=80:80
      - test -f app.yaml
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: unanswered, count: 25.. }
    view: idea/cluster
    show: [workers, users, services]
    assumes: { say: [requests] }
    intro: The app `$app` is moving here from a very old cluster. Its Service has arrived, but `kubectl apply -f app.yaml` fails. The file has to work from now on.
    goal:
      text: All requests answered for 10 s, and app.yaml applies
      also:
        - { pods: app=$app, are: ready, count: $replicas }
        - { succeeds: kubectl apply -f app.yaml, contains: deployment.apps/$app }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: $replicas }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
      unmet: Requests are answered, but `app.yaml` has to apply and describe $replicas replicas.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl apply -f app.yaml`, and then `kubectl api-resources | grep deployments`.
          mark: apps/v1
        - text: Beta versions of an API are removed after some releases. The current one can also require fields that used to have a default.
        - text: Use `apps/v1`, and add the selector that it requires. `vi app.yaml` opens the editor.
      solution:
        - sed -i 's|$version|apps/v1|' app.yaml
        - "echo '  selector: { matchLabels: { app: $app } }' >> app.yaml"
        - kubectl apply -f app.yaml
      cause:
        view: idea/request/Service/default/$app
        look: [no-pods]
        commands:
          - { run: kubectl apply -f app.yaml, mark: no matches for kind, text: The server no longer has this version. }
          - { run: 'kubectl api-resources | grep deployments', mark: apps/v1, text: This is the version that it has. }
      wrongFixes:
        - text: Creating the Deployment by hand leaves the file broken for the next release.
          do: ['kubectl create deployment $app --image=nginx:1.27 --replicas=$replicas']
        - text: Turning validation off does not bring back an API version.
          do: [kubectl apply -f app.yaml --validate=false || true]
    say: Deployments have been served only as `apps/v1` since Kubernetes 1.16, and that version requires a selector.
