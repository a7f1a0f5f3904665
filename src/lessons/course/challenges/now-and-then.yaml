lesson: 2
revision: 3
title: It fails now and then
description: Three requests in four are answered.
topic: services
difficulty: medium
domains: [ckad/networking, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  stray:
    - { pod: cache, image: 'redis:7.4' }
    - { pod: sessions, image: 'redis:7.4' }
    - { pod: memo, image: 'memcached:1.6' }
stops:
  - name: It fails now and then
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
      - kubectl run $pod --image=$image --labels=app=$app
      - wait: { requests: unanswered, count: 15.. }
    view: idea/cluster
    show: [workers, users, services]
    assumes: { say: [$pod, requests] }
    intro: Visitors say that reloading helps. Every pod is healthy, and the new pod `$pod` has to keep running.
    goal:
      text: All requests answered for 10 s, $pod running
      seconds: 10
      also:
        - { pods: $pod, are: ready, where: { spec.containers.0.image: $image } }
        - { objects: EndpointSlice, where: { metadata.labels.kubernetes.io/service-name: $app, endpoints.*.targetRef.name: $pod }, count: 0 }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
      unmet: Requests are answered, but `$pod` has to run, and must not be one of the Service’s endpoints.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Run `kubectl get pods --show-labels`.
          mark: $pod
        - text: A Service takes every ready pod with its label, whatever runs in it.
        - text: Give the pod a label of its own.
      solution:
        - kubectl label pod $pod app=$pod --overwrite
      cause:
        view: idea/labels/Service/default/$app
        look: [Pod/default/$pod]
        commands:
          - { run: kubectl get service $app -o wide, mark: app=$app, text: The Service selects every pod with this label. }
          - { run: kubectl get pods -l app=$app, mark: $pod, text: One of the four is not a web server. }
      wrongFixes:
        - text: Deleting `$pod` stops the errors, but breaks whatever needs that pod.
          do: [kubectl delete pod $pod]
        - text: Session affinity hides the errors from some visitors, and sends the other visitors to the wrong pod every time.
          do:
            - kubectl patch service $app -p '{"spec":{"sessionAffinity":"ClientIP"}}'
    say: The pod `$pod` had the app’s label, so it got a quarter of the requests. When a fixed share fails, look for one endpoint that does not belong.
