lesson: 1
title: What happens when you apply
description: Follow one kubectl apply through every part of the cluster, from a file on your laptop to the first answered request.
minutes: 4
parts: [kubectl, apiserver, etcd, controller-manager, scheduler, kubelet, kube-proxy]
stops:
  - name: You apply a file
    show: [kubectl, apiserver, etcd]
    intro: Your file asks for three replicas of a web server, and one address for them.
    question:
      ask: The API server has accepted your Deployment. How many of its containers run?
      answers:
        - text: All three
          misconception: applied-runs
          happens: { containers: app=web, count: 3 }
        - text: 'One: they start one by one'
          misconception: A Deployment starts its pods one after the other.
          happens: { containers: app=web, count: 1 }
        - text: None yet
          right: true
          happens: { containers: app=web, count: 0 }
      evidence:
        text: The outlined Deployment is stored, and has 0 of 3 pods.
        look: [Deployment/default/web]
    do:
      - apply: web.yaml
    until: { objects: Deployment/web }
    say: The API server checked the desired state, and etcd stores it. Your part is over. From here on, each component reacts to the one before it.

  - name: Pods are created
    view: apps
    show: [kubectl, apiserver, etcd, controller-manager]
    until: { pods: app=web, count: 3 }
    say: Controllers turned the Deployment into a ReplicaSet, and that into three pods. At first a pod is only an object in etcd.

  - name: Pods are scheduled
    view: machines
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
          happens: { messages: scheduler to containerd }
        - text: That node’s kubelet
          right: true
          happens: { messages: kubelet to containerd }
        - text: The API server
          misconception: api-pushes
          happens: { messages: apiserver to containerd }
        - text: The ReplicaSet controller
          misconception: controllers-call
          happens: { messages: controller-manager to containerd }
      evidence:
        text: Each outlined kubelet called the containerd beside it.
        look: ['kubelet@*']
    until: { pods: app=web, are: ready, count: 3 }
    say: Each kubelet saw a pod assigned to its own node, and started it. Most of the time went into pulling the image.

  - name: Endpoints and rules
    show: [all]
    until: { rules: web, count: 3 }
    say: The ready pods are the Service’s endpoints, and kube-proxy has turned them into rules on every node.

  - name: The first request
    intro: Everything is in place.
    button: Let users in
    do:
      - users: { to: Service/default/web, perSecond: 5 }
    until: { requests: answered, count: 20.. }
    say: Nothing coordinated this. Each component saw one change at the API server, did one small thing, and wrote the result back.
