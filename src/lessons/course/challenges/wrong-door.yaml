lesson: 2
revision: 3
title: Ready, but refusing connections
description: The Service has three endpoints, and none of them answers.
topic: services
difficulty: easy
domains: [ckad/networking, cka/networking]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  server:
    - { image: 'nginx:1.27', port: 80, wrong: 8080, pages: /usr/share/nginx/html }
    - { image: 'httpd:2.4', port: 80, wrong: 8000, pages: /usr/local/apache2/htdocs }
    - { image: 'gcr.io/google-samples/hello-app:1.0', port: 8080, wrong: 80, pages: /srv }
    - { image: 'nginxinc/nginx-unprivileged:1.27', port: 8080, wrong: 8008, pages: /usr/share/nginx/html }
    - { image: 'stefanprodan/podinfo:6.7.0', port: 9898, wrong: 9889, pages: /srv }
stops:
  - name: Ready, but refusing connections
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
                  - name: web
                    image: $image
                    ports: [{ containerPort: $port }]
                    volumeMounts: [{ name: page, mountPath: $pages }]
                volumes: [{ name: page, configMap: { name: home-page } }]
      - kubectl create service nodeport $app --tcp=80:$port --node-port=$nodePort
      - wait: { rules: $app, count: 3 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl patch service $app -p '{"spec":{"ports":[{"port":80,"targetPort":$wrong}]}}'
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    assumes: { say: [requests] }
    intro: The pods are ready, and the Service lists all three. Still every connection is refused.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      also:
        - objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: $image }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
      unmet: Requests are answered, but the Deployment `$app` has to serve its page as it did before.
      hints:
        - text: Run `kubectl describe service $app`. To which port does it send requests?
          mark: 'TargetPort:'
        - text: A Service’s targetPort has to be the port on which the container listens. See `kubectl describe deployment $app`.
        - text: Set targetPort to $port, with `kubectl edit service $app` or with a single command.
      solution:
        - kubectl patch service $app -p '{"spec":{"ports":[{"port":80,"targetPort":$port}]}}'
      cause:
        view: idea/request/Service/default/$app
        look: [targetPort]
        commands:
          - { run: kubectl get endpointslices, mark: ' $wrong ', text: The Service sends requests to port $wrong of the pods. }
          - { run: 'kubectl describe deployment $app | grep Port', mark: $port/TCP, text: The container listens on port $port. }
      wrongFixes:
        - text: Changing `containerPort` only changes a declaration. The program still listens where it did.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/ports/0/containerPort","value":$wrong}]'
        - text: The Service’s `port` is the one that clients call. Changing it leaves the port on the pods as it was.
          do:
            - kubectl patch service $app --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":$wrong}]'
    say: Requests reached the pods at port $wrong, where nothing was listening. Nothing checks a targetPort for you.
