lesson: 2
revision: 5
title: kubectl
tagline: Who carries out my commands?
description: kubectl is how you talk to a cluster. Ask it for a pod, and see what “created” and “deleted” really promise.
minutes: 6
parts: [kubectl]
learned:
  - Tell what “created” and “deleted” really promise.
  - Check what became of an object.
  - Call the API server without kubectl.
commands:
  - { run: kubectl get nodes, text: List the cluster’s computers }
  - { run: kubectl get pods, text: See what became of your pods }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: You and the API server
    view: map
    choices: { layers: 'components' }
    show: [kubectl, workers]
    assumes: { say: [nodes, placement, requests] }
    intro: A cluster is a few computers that run programs for you. You talk to it with kubectl, a small program on your own laptop.
    docker: kubectl is to a cluster what the `docker` command is to one computer.
    tasks:
      - text: Ask which computers there are.
        example: kubectl get nodes
        until: { ran: kubectl get nodes }
        solution:
          - kubectl get nodes
      - text: Ask again with `-v=6`, and find the web address that kubectl calls.
        example: kubectl get nodes -v=6
        afterPrevious: true
        until: { output: /api/v1/nodes }
        mark: /api/v1/nodes
        solution:
          - kubectl get nodes -v=6
    say: kubectl sent an ordinary web request, and the API server answered with a list of computers, called nodes. The workers are for your programs.
    notes: Mention that kubectl is an HTTP client. Anything that it does, curl can do.

  - name: Your first pod
    choices: { layers: 'components' }
    assumes: { intro: [shop, requests] }
    intro: Programs run in pods, and a Deployment keeps them running. Ask for one with your web shop in it.
    question:
      ask: kubectl answers “deployment.apps/shop created”. What is true at that moment?
      answers:
        - text: The shop is running
          misconception: applied-runs
          reply: That is what `docker run` does. kubectl is finished as soon as your object is stored.
          happens: { containers: app=shop }
        - text: It is stored, but nothing runs
          right: true
          momentary: true
          happens: [{ pods: app=shop }, { containers: app=shop, count: 0 }]
        - text: kubectl is installing it on one of the nodes
          reply: kubectl only ever talks to the API server.
          happens: { messages: kubectl to kubelet }
      evidence:
        text: The marked line is printed already, but the pod’s container has not started.
        mark: created
    typed: true
    do:
      - kubectl create deployment shop --image=orrery/shop:1.1
    until: { pods: app=shop, are: placed }
    say: “Created” only means that your Deployment is stored. Its pod follows almost at once, but nothing runs yet.

  - name: Others do the work
    choices: { layers: 'components' }
    show: [kubectl, scheduler, workers, kubelet]
    assumes: { intro: [nodes, placement], say: [nodes] }
    intro: You could close your laptop now. Other components have already found your pod. The scheduler has picked a node, and that node's agent is downloading the image.
    button: Let them finish
    until: { pods: app=shop, are: ready }
    say: Seconds later a worker runs the pod. You never said which one, or how. The next chapters introduce the components that did the work.

  - name: Ask for anything
    choices: { layers: 'traffic,components' }
    show: [kubectl, scheduler, workers, kubelet, users]
    prepare:
      - kubectl expose deployment shop --port=80 --target-port=8080 --type=NodePort
      - wait: { rules: shop }
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    assumes: { intro: [shop, '9.9', requests], say: [nodes] }
    intro: We have opened the shop to customers. You want to try its next version in a separate pod, but you mistype the number.
    question:
      ask: You ask for an image version that does not exist. What does kubectl say?
      answers:
        - text: “Created”, as always
          right: true
          happens: [{ output: created }, { containers: trial, count: 0 }]
        - text: 'An error: no such version'
          reply: Nobody has looked for the image yet. A node does that later.
          happens: { output: created, count: 0 }
        - text: 'Nothing: it waits until the pod runs'
          reply: kubectl waits for the result only if you ask it to.
          happens: { output: created, count: 0 }
      evidence:
        text: The marked line says “created”, but the pod’s node cannot find the image.
        mark: created
    tasks:
      - text: Ask for version 9.9.
        example: kubectl run trial --image=orrery/shop:9.9
        until: { pods: trial, where: { status.containerStatuses.0.state.waiting.reason: { oneOf: [ErrImagePull, ImagePullBackOff] } } }
        solution:
          - kubectl run trial --image=orrery/shop:9.9
      - text: Ask kubectl what became of the pod.
        afterPrevious: true
        until: { output: ImagePull }
        hints:
          - text: List the pods in the same way as the nodes.
        solution:
          - kubectl get pods
    say: The pod is valid, so it is accepted. It fails later, on a node. To learn what became of an object, check with `kubectl get`.
    notes: This is why a pipeline needs kubectl rollout status or kubectl wait after an apply.

  - name: Deleting a pod
    choices: { layers: 'traffic,components' }
    prepare:
      - kubectl delete pod trial --ignore-not-found
      - kubectl run slow --image=busybox:1.36 -- sleep 3600
      - wait: { pods: slow, are: ready }
      - sleep 2
    assumes: { intro: [trial, slow, requests], say: [requests] }
    intro: We have removed the pod named trial. Another pod, named slow, runs a program that does not react when it is asked to stop.
    question:
      ask: You delete a pod whose program ignores the request to stop. When is it gone?
      answers:
        - text: At once
          misconception: delete-immediate
          reply: A program first gets time to finish what it is doing.
          happens: { seconds: ..5 }
        - text: Never
          reply: It is asked first, but it cannot refuse for ever.
          happens: { objects: Pod/slow }
        - text: After half a minute
          right: true
          happens: { seconds: 29..40 }
      evidence:
        text: The marked line shows the pod just after you deleted it.
        mark: Terminating
    typed: true
    do:
      - kubectl delete pod slow --wait=false
      - kubectl get pods
    until: { objects: Pod/slow, count: 0 }
    say: Deleting is only a request too. The pod is marked “Terminating” and gets 30 seconds to finish its work. Only then is it killed.

  - name: Without kubectl
    choices: { layers: 'traffic,components' }
    prepare:
      - kubectl scale deployment shop --replicas=1
      - kubectl config view --raw -o 'jsonpath={..certificate-authority-data}' | base64 -d > ca.crt
      - kubectl config view --raw -o 'jsonpath={..client-certificate-data}' | base64 -d > me.crt
      - kubectl config view --raw -o 'jsonpath={..client-key-data}' | base64 -d > me.key
    assumes: { intro: [3], say: [requests] }
    intro: kubectl takes the cluster’s address and your keys from one file, the kubeconfig. We have copied the keys, so that you can do its job yourself.
    tasks:
      - text: Take the file away, and try kubectl.
        example: mv .kube/config away; kubectl get pods
        until: { output: 'localhost:8080 was refused' }
        solution:
          - mv .kube/config away; kubectl get pods
      - text: Ask for three pods with curl instead.
        example: curl --cacert ca.crt --cert me.crt --key me.key -X PATCH -H Content-Type:application/merge-patch+json -d '{"spec":{"replicas":3}}' https://127.0.0.1:39011/apis/apps/v1/namespaces/default/deployments/shop/scale
        afterPrevious: true
        told: [curl]
        until: [{ ran: curl }, { objects: Deployment/shop, where: { status.readyReplicas: 3 } }]
        solution:
          - curl --cacert ca.crt --cert me.crt --key me.key -X PATCH -H Content-Type:application/merge-patch+json -d '{"spec":{"replicas":3}}' https://127.0.0.1:39011/apis/apps/v1/namespaces/default/deployments/shop/scale
      - text: Put the file back, and check your work.
        example: mv away .kube/config; kubectl get pods
        afterPrevious: true
        until: [{ succeeds: kubectl get pods }, { ran: kubectl get }]
        solution:
          - mv away .kube/config; kubectl get pods
    say: The cluster does not need kubectl. All that kubectl does is turn your commands into web requests, which any program with your keys can send.
