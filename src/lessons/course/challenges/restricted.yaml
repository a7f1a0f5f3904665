lesson: 2
revision: 3
title: Not in this namespace
description: The Deployment was accepted, but its pods are rejected.
topic: security
difficulty: medium
domains: [ckad/configuration, cka/architecture]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app, namespace: $ns }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          containers:
            - { name: web, image: 'nginxinc/nginx-unprivileged:1.27' }
stops:
  - name: Not in this namespace
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - kubectl label namespace $ns pod-security.kubernetes.io/enforce=restricted
      - apply: app.yaml
      - wait: { objects: Deployment/$app, namespace: $ns, where: { status.conditions.ReplicaFailure.status: true } }
      - sleep 3
    view: idea/replicas/Deployment/$ns/$app
    intro: The app `$app` runs well elsewhere, but has no pods in `$ns`. Its image needs no privileges. The rules of the namespace have to stay.
    goal:
      text: Both pods ready, under the same rules
      until: { pods: app=$app, namespace: $ns, are: ready, count: 2.. }
      seconds: 3
      also:
        - { objects: Namespace/$ns, where: { metadata.labels.pod-security.kubernetes.io/enforce: restricted } }
        - &kept
          objects: Deployment/$app
          namespace: $ns
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
        - objects: Deployment/$app
          namespace: $ns
          where:
            spec.template.spec.containers.0.securityContext.allowPrivilegeEscalation: false
      unmet: The pods run, but the namespace has to enforce `restricted`, and the pods have to meet it.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl events`, and read the whole message.
          mark: violates PodSecurity
        - text: Pod Security admission rejects pods, not Deployments. The level `restricted` wants four settings in the security context, and the message lists each of them.
        - text: Add the four settings to the container.
      solution:
        - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","securityContext":{"runAsNonRoot":true,"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]}}}}'
      cause:
        view: apps
        look: [Deployment/$ns/$app]
        commands:
          - { run: 'kubectl events --types=Warning | tail -1', mark: violates PodSecurity, text: 'The API server rejects each pod, and says what it lacks.' }
          - { run: kubectl get namespace $ns --show-labels, mark: enforce=restricted, text: A label on the namespace turns the check on. }
      wrongFixes:
        - text: Lowering the level lets every pod of the namespace run as root.
          do: [kubectl label namespace $ns pod-security.kubernetes.io/enforce=baseline --overwrite]
        - text: '`runAsNonRoot` is only one of the four settings.'
          do:
            - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true}}}}}'
    say: The namespace enforces the `restricted` Pod Security Standard. It is not enough that an image needs no privileges; the pod has to give them up.
