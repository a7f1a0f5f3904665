lesson: 2
revision: 3
title: Running, but never ready
description: The containers run, and the Service will not use them.
topic: pods
difficulty: easy
domains: [ckad/observability, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  path: [/healthz, /health, /ready, /status, /ping]
stops:
  - name: Running, but never ready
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
      - kubectl patch deployment $app -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"path":"$path","port":80},"periodSeconds":3}}]}}}}'
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    intro: The pods of `$app` got a health check, to make them more reliable. Keep the check, and get the visitors back.
    goal:
      text: All requests answered for 10 s, with a probe
      seconds: 10
      also:
        - { pods: app=$app, are: ready, where: { spec.containers.0.readinessProbe: '*' } }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
        - objects: Deployment/$app
          where:
            spec.template.spec.containers.0.readinessProbe: '*'
            spec.template.spec.containers.0.readinessProbe.exec.command.*: { not: 'true' }
        - { objects: Service/$app, where: { spec.publishNotReadyAddresses: { not: true } } }
      unmet: Requests are answered, but only pods that pass a real readiness probe may get them.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Run `kubectl describe pods --show-events`, and read the events at the end.
          mark: 'Readiness probe failed'
        - text: A pod gets requests only while its readiness probe passes. This server has a page at `/`, and no other.
        - text: Point the probe at a page that exists, with `kubectl edit deployment $app` or with a single command.
      solution:
        - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"path":"/"}}}]}}}}'
      cause:
        view: idea/probes/Deployment/default/$app
        look: [checks/ready]
        commands:
          - { run: kubectl events --types=Warning, mark: 'statuscode: 404', text: 'The server answers the probe, but with 404.' }
          - { run: kubectl logs deployment/$app --tail=2, mark: GET $path, text: The probe asks for a page that does not exist. }
      wrongFixes:
        - text: Deleting the probe brings the requests back, but also sends them to pods that are still starting.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
        - text: '`publishNotReadyAddresses` makes the Service ignore the probe, which then protects nothing.'
          do:
            - kubectl patch service $app -p '{"spec":{"publishNotReadyAddresses":true}}'
    say: The app was running, but the probe asked for a page that it did not have. Kubernetes believes the probe.
