lesson: 2
revision: 3
title: Right name, wrong place
description: The Service exists, and its caller cannot find it.
topic: services
difficulty: easy
domains: [ckad/networking, cka/networking]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  backend: [prices, stock, search, accounts]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 1
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, 'while true; do wget -q -T 2 -O- $BACKEND_URL; sleep 2; done']
              env: [{ name: BACKEND_URL, value: 'http://$backend' }]
stops:
  - name: Right name, wrong place
    prepare:
      - kubectl create namespace $ns
      - kubectl create deployment $backend -n $ns --image=hashicorp/http-echo:1.0 -- /http-echo -text='answer from $ns'
      - kubectl expose deployment $backend -n $ns --port=80 --target-port=5678
      - apply: app.yaml
      - wait: [{ rules: $backend, namespace: $ns }, { logs: app=$app, contains: bad address, count: 2.. }]
      - sleep 3
    view: idea/cluster
    show: [workers]
    assumes: { say: [$ns] }
    intro: The app `$app` calls `$backend`, which another team runs. That team has just tidied up, and says that its Service works.
    goal:
      text: The log of $app shows an answer from $backend
      until: { logs: app=$app, contains: answer from $ns }
      seconds: 1
      also:
        - objects: Deployment/$app
          where:
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: busybox }
            spec.template.spec.containers.0.*.*: { contains: wget }
        - { endpoints: $backend, namespace: $ns }
        - { pods: all, where: { spec.containers.*.image: { contains: http-echo } }, count: 0 }
      unmet: The log shows the answer, but the Deployment has to get it from the other team’s Service, and not from a copy.
      symptom: kubectl logs deployment/$app --tail=1
      hints:
        - text: Run `kubectl logs deployment/$app`, and then `kubectl get services -A`.
          mark: $backend
        - text: A short name finds only Services in the caller’s own namespace. For any other Service, use `NAME.NAMESPACE`.
        - text: Add the namespace to the address.
      solution:
        - kubectl set env deployment/$app BACKEND_URL=http://$backend.$ns
      cause:
        view: idea/namespaces/Deployment/default/$app
        look: [search, Service/$ns/$backend]
        commands:
          - { run: kubectl logs deployment/$app --tail=1, mark: bad address, text: The name is not found. }
          - { run: kubectl get services -A, mark: $backend, text: The Service is in another namespace. }
      wrongFixes:
        - text: A second Service in `default` has the right name, but a selector finds only pods of its own namespace.
          do: ['kubectl create service clusterip $backend --tcp=80:5678']
        - text: Restarting CoreDNS does not help, because its answer was correct.
          do: [kubectl rollout restart deployment coredns -n kube-system]
    say: The Service had moved to the namespace `$ns`. A pod’s DNS search list starts with its own namespace.
