lesson: 1
title: Service
tagline: How can one address mean many pods?
description: 'A Service is a stable address and a question: which ready pods have this label? Change a label and watch the answer change.'
minutes: 5
parts: [services]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 3
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 2 }
stops:
  - name: Where does it run?
    prepare:
      - apply: app.yaml
      - wait: { pods: app=web, are: ready, count: 3 }
    show: [apiserver, workers, kube-proxy, services]
    intro: Three pods, three addresses, and none of them will last. Put a Service in front of them.
    question:
      ask: You create a Service. What new thing runs in the cluster?
      answers:
        - text: A small load balancer
          misconception: service-is-process
          happens: { messages: containerd to cni }
        - text: Nothing
          right: true
          happens: [{ pods: all, are: new, count: 0 }, { messages: containerd to cni, count: 0 }]
    do:
      - kubectl expose deployment web --port=80 --type=NodePort
      - sleep 1; kubectl get endpointslices -l kubernetes.io/service-name=web -o custom-columns='ENDPOINTS:endpoints[*].addresses[0]'
    until: { rules: web, count: 3 }
    say: 'A Service is an address and a list of pods, its endpoints. There is no process that could crash: only rules on every node.'

  - name: Which pods are endpoints?
    prepare:
      - kubectl run stray --image=nginx:1.27 --labels=app=test
    let:
      pod: { pods: app=web, take: metadata.name }
    intro: 'Labels are name tags on pods. This Service looks for the label `app=web`: that is its selector. Change a label, and see who is listed.'
    control:
      label: Change
      choices:
        - label: Nothing
          do:
            - kubectl get service web -o custom-columns=SELECTOR:spec.selector
        - label: One pod to app=debug
          do:
            - kubectl label pod $pod app=debug --overwrite
        - label: The selector to app=wbe
          do:
            - kubectl set selector service web app=wbe
        - label: The stray pod to app=web
          do:
            - kubectl label pod stray app=web --overwrite
      asked: 3
      seconds: 8
      figures: [pods, terminal]
    question:
      ask: A pod that does not belong to the Deployment gets the label that the Service selects. Will it get requests?
      answers:
        - text: Yes, like the others
          right: true
          happens: { endpoints: web, count: 4 }
        - text: No, the Service belongs to the Deployment
          misconception: selects-deployments
          happens: { endpoints: web, count: 3 }
    say: A Service knows nothing about Deployments. Every pod with the label is an endpoint, and a typo in the selector leaves it with none, without an error.

  - name: Endpoints and readiness
    view: pod/default/$pod
    prepare:
      - kubectl delete pod stray
      - users: { to: Service/default/web, perSecond: 5 }
      - wait: { requests: answered, count: 40.. }
    show: [apiserver, workers, kubelet, services, users]
    intro: Users arrive. One of the pods is about to fail its readiness probe.
    question:
      ask: One of three pods is running, but not ready. Does the Service send it requests?
      answers:
        - text: Yes, as long as it runs
          misconception: running-is-ready
          happens: { endpoints: web, count: 3 }
        - text: No, the other two get them all
          right: true
          happens: [{ endpoints: web, count: 2 }, { containers: app=web, count: 3 }]
    do:
      - break: { kind: probe-fail, target: default/$pod, probe: readiness }
    until: [{ rules: web, count: 2 }, { requests: ended, count: 80.. }]
    say: The label and readiness decide together. The pod is left alone, and gets requests again as soon as its probe passes.

  - name: Ready, and wrong
    view: machines
    prepare:
      - heal: all
      - wait: [{ rules: web, count: 3 }, { requests: answered, count: 60.. }]
    intro: All three are ready again. Their probe checks that port 80 is open. Now one pod’s home page is overwritten with nonsense.
    question:
      ask: A pod passes its probe, but serves nonsense. What does Kubernetes do?
      answers:
        - text: It removes the pod from the endpoints
          misconception: heals-app
          happens: { endpoints: web, count: 2 }
        - text: It restarts the container
          misconception: heals-app
          happens: { restarts: app=web }
        - text: Nothing
          right: true
          happens: { requests: pods, count: 3 }
    do:
      - kubectl exec $pod -- sh -c 'echo nonsense > /usr/share/nginx/html/index.html'
    until: { requests: ended, count: 100.. }
    say: Kubernetes does not read the responses. All that it knows about your app’s health is what your probe tells it.
