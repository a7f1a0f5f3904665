lesson: 2
revision: 3
title: Up, down, up, down
description: The containers start, and are gone a moment later.
topic: pods
difficulty: easy
domains: [ckad/observability, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  setting:
    - { variable: DATABASE, sample: db.example.com }
    - { variable: MAIL_HOST, sample: mail.example.com }
    - { variable: REGION, sample: north }
    - { variable: QUEUE, sample: orders }
stops:
  - name: Up, down, up, down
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
      - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","command":["sh","-c","if ! printenv $variable; then echo $variable is not set, try $sample; exit 1; fi; exec nginx -g \"daemon off;\""]}]}}}}'
      - wait: { requests: unanswered, count: 40.. }
      - wait: { restarts: app=$app, count: 6.. }
    view: idea/cluster
    show: [workers, users, services]
    intro: The new version of `$app` keeps restarting. Kubernetes does not know why, but the app may have said something.
    goal:
      text: The new version answers all requests for 10 s
      seconds: 10
      also:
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
            spec.template.spec.containers.0.*.*: { contains: [printenv $variable, exit 1] }
      unmet: Requests are answered, but the new version has to keep its start script.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Run `kubectl logs deployment/$app`.
          mark: $variable
        - text: CrashLoopBackOff only says that the program keeps exiting. The reason is in its log, and the fix belongs in the Deployment.
        - text: Give the app what it asks for.
      solution:
        - kubectl set env deployment/$app $variable=$sample
      cause:
        view: idea/pod/Deployment/default/$app
        look: [failure/cause]
        commands:
          - { run: kubectl get pods, mark: 0/1, text: The containers exit and are restarted. }
          - { run: kubectl logs deployment/$app, mark: $variable is not set, text: The app says what it lacks. }
      wrongFixes:
        - text: Deleting the pods only resets the restart counters.
          do: [kubectl delete pods --all]
        - text: Rolling back is good first aid, but the new version is then still not released.
          do: [kubectl rollout undo deployment $app]
    say: The app exited because a setting was missing. Events show what Kubernetes did; logs show what the app did.
