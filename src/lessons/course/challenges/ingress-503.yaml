lesson: 2
revision: 4
title: 503 from the front door
description: One path of an Ingress works, and the new one does not.
topic: services
difficulty: medium
domains: [ckad/networking, cka/networking]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  port: [8000, 8081, 8888, 9000]
  domain: [example.com, example.org, example.net]
stops:
  - name: 503 from the front door
    prepare:
      - apply: ingress.yaml
      - >-
        kubectl patch deployment ingress-nginx-controller -n ingress-nginx
        -p '{"spec":{"template":{"spec":{"nodeSelector":{"node-role.kubernetes.io/control-plane":null,"kubernetes.io/hostname":"kind-worker"}}}}}'
      - kubectl rollout status deployment ingress-nginx-controller -n ingress-nginx
      - kubectl delete ingress shop && kubectl delete deployment,service coffee
      - kubectl create deployment $app --image=gcr.io/google-samples/hello-app:1.0 --port=8080 --replicas=2
      - kubectl create service clusterip $app --tcp=$port:8080
      - kubectl create ingress site --class=nginx --rule='www.$domain/tea*=tea:80' --rule='www.$domain/$app*=$app:80'
      - wait: [{ rules: $app, count: 2 }, { rules: tea, count: 2 }, { pods: app=ingress-nginx, namespace: ingress-nginx, are: ready }]
      - users: { to: 'http://kind-worker/$app', host: www.$domain, perSecond: 5 }
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users]
    intro: '`www.$domain/tea` works, and `www.$domain/$app` answers with 503. Other apps in the cluster call the Service `$app` directly, and must not notice your fix.'
    goal:
      text: All requests to /$app answered for 10 s
      also:
        - { reaches: 'http://kind-worker/$app', host: www.$domain, contains: 'Hostname: $app-' }
        - { reaches: 'http://kind-worker/tea', host: www.$domain, contains: 'Hostname: tea-' }
        - { reaches: 'Service/default/$app:$port', from: kind-worker }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: hello-app }
      unmet: Requests end without a server error, but each path has to lead to its own app, and the Service has to keep its port $port.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl describe ingress site`, and compare its backends with `kubectl get services`.
          mark: $app:80
        - text: An Ingress names a port of the Service, not a port of the pods. The controller answers with 503 when a backend has no endpoints.
        - text: Use the Service’s port in the Ingress.
      solution:
        - kubectl patch ingress site --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/port/number","value":$port}]'
      cause:
        view: idea/routes/Ingress/default/site
        look: [rule/0]
        commands:
          - { run: 'kubectl describe ingress site | grep -A5 Rules', mark: '$app:80 ()', text: This backend has no endpoints. }
          - { run: kubectl get service $app, mark: $port/TCP, text: The Service has no port 80. }
      wrongFixes:
        - text: Moving the Service to port 80 suits the Ingress, and breaks every other caller.
          do:
            - kubectl patch service $app --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]'
        - text: Deleting the rule turns the 503 into a 404.
          do:
            - kubectl patch ingress site --type=json -p '[{"op":"remove","path":"/spec/rules/0/http/paths/1"}]'
    say: The Ingress named a port that the Service does not have. A 404 from the controller means that no rule matched. A 503 means that the backend has no endpoints.
