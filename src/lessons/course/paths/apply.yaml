lesson: 2
revision: 3
title: What happens when you apply
description: Follow one kubectl apply through every part of the cluster, from a file on your laptop to the first answered request.
minutes: 4
parts: [kubectl, apiserver, etcd, controller-manager, scheduler, kubelet, kube-proxy]
learned:
  - Follow an apply from your file to the first request.
  - Name the component that does each step.
cluster: { version: '1.36', knownImagesOnly: true }
stops:
  - name: You apply a file
    view: idea/cluster
    show: [kubectl, apiserver, etcd, workers]
    intro: Your file asks for three replicas of a web server, and one address for them.
    question:
      ask: The API server has accepted your Deployment. How many of its containers run?
      answers:
        - text: All three
          misconception: applied-runs
          reply: Accepted only means stored. There are not even pods yet.
          happens: { containers: app=web, count: 3 }
        - text: 'One: they start one by one'
          reply: They will start together, but first somebody has to create the pods.
          happens: { containers: app=web, count: 1 }
        - text: None yet
          right: true
          momentary: true
          happens: { containers: app=web, count: 0 }
      evidence:
        text: The API server has your request, and the nodes are still empty.
    do:
      - apply: web.yaml
    until: { objects: Deployment/web }
    say: The API server checked the desired state, and etcd stores it. Your part is over. From here on, each component reacts to the one before it.

  - name: Pods are created
    show: [kubectl, apiserver, etcd, controller-manager, workers]
    until: { pods: app=web, count: 3 }
    say: Controllers turned the Deployment into a ReplicaSet, and that into three pods. At first a pod is only an object in etcd.

  - name: Pods are scheduled
    show: [kubectl, apiserver, etcd, controller-manager, scheduler, workers]
    until: { pods: app=web, are: placed, count: 3 }
    say: The scheduler assigned each pod to a node. Not even a second has passed.

  - name: From object to process
    show: [kubectl, apiserver, etcd, controller-manager, scheduler, workers, kubelet, containerd, cni]
    intro: Three pods have a node, and still nothing runs.
    question:
      ask: A pod has been given a node. Who tells containerd to start it?
      answers:
        - text: The scheduler
          misconception: scheduler-starts
          reply: The scheduler is finished once it has written a node’s name.
          happens: { messages: scheduler to containerd }
        - text: That node’s kubelet
          right: true
          happens: { messages: kubelet to containerd }
        - text: The API server
          misconception: api-pushes
          reply: The API server only tells the node’s agent that the pod has changed.
          happens: { messages: apiserver to containerd }
        - text: The ReplicaSet controller
          misconception: controllers-call
          reply: That controller only counts pod objects. It knows nothing of containers.
          happens: { messages: controller-manager to containerd }
      evidence:
        text: Each outlined kubelet called the containerd beside it.
        view: idea/cluster
        look: ['kubelet@*']
    until: { pods: app=web, are: ready, count: 3 }
    say: Each kubelet saw a pod assigned to its own node, and started it. Most of the time went into pulling the image.

  - name: Endpoints and rules
    view: map
    choices: { layers: 'components,rules' }
    show: [controller-manager, workers, kube-proxy]
    until: { rules: web, count: 3 }
    say: The ready pods are the Service’s endpoints, and kube-proxy has turned them into rules on every node.

  - name: The first request
    view: idea/cluster
    show: [workers, users]
    intro: Everything is in place.
    button: Let users in
    do:
      - users: { to: Service/default/web, perSecond: 5 }
    until: { requests: answered, count: 20.. }
    say: Nothing coordinated this. Each component saw one change at the API server, did one small thing, and wrote the result back.
