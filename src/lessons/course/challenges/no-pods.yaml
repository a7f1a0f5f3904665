lesson: 2
revision: 3
title: Where are the pods?
description: The Deployment wants three pods, but there is not even a Pending one.
topic: configuration
difficulty: medium
domains: [ckad/configuration, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  budget:
    - { resource: cpu, hard: 2, fits: 100m }
    - { resource: cpu, hard: 600m, fits: 150m }
    - { resource: memory, hard: 1Gi, fits: 128Mi }
    - { resource: memory, hard: 300Mi, fits: 64Mi }
stops:
  - name: Where are the pods?
    prepare:
      - kubectl create configmap home-page --from-literal=index.html='Welcome to $app.example'
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: $app, labels: { app: $app } }
          spec:
            replicas: 3
            selector: { matchLabels: { app: $app } }
            template:
              metadata: { labels: { app: $app } }
              spec:
                containers:
                  - name: nginx
                    image: nginx:1.27
                    ports: [{ containerPort: 80 }]
                    volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]
                volumes: [{ name: page, configMap: { name: home-page } }]
      - kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort
      - wait: { rules: $app, count: 3 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl create quota budget --hard=requests.$resource=$hard
      - wait: { objects: ResourceQuota/budget, where: { status.hard: '*' } }
      - kubectl delete pods -l app=$app
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    intro: The Deployment wants three pods, and there are none to look at. The new quota of this namespace has to stay as it is.
    goal:
      text: All requests answered for 10 s by three pods, within the quota
      seconds: 10
      also:
        - { objects: ResourceQuota/budget, where: { spec.hard.requests.$resource: $hard, status.used.requests.$resource: { above: 0 } } }
        - { pods: app=$app, are: ready, count: 3.. }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
      unmet: Requests are answered, but three pods have to run and count towards the quota `budget`, which has to allow $hard of $resource as before.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Pods are made by a ReplicaSet. Run `kubectl describe replicasets --show-events`.
          mark: 'failed quota'
        - text: When a quota limits the requests of a resource, the API server rejects every pod that does not request it.
        - text: Give the pods a request small enough for three of them to fit into the quota.
      solution:
        - kubectl set resources deployment $app --requests=$resource=$fits
      cause:
        view: idea/namespaces/Namespace/default
        look: [quota/default]
        commands:
          - { run: kubectl get replicasets, mark: $app, text: 'The ReplicaSet wants three pods, and has none.' }
          - { run: 'kubectl events --types=Warning | tail -1', mark: must specify, text: The API server rejects each pod that it tries to create. }
      wrongFixes:
        - text: Deleting the quota lets this namespace take the whole cluster.
          do: [kubectl delete quota budget]
        - text: A request as large as the whole quota leaves room for only one pod.
          do: [kubectl set resources deployment $app --requests=$resource=$hard]
    say: The API server rejected the pods, so there was no pod to describe. When something is missing, describe its owner.
