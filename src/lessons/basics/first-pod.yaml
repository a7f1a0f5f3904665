lesson: 1
title: From docker run to a Pod
tagline: How do I run a container?
description: You start a small web shop in a cluster, and find the kubectl commands for what you do with docker run, ps, logs, exec and rm.
minutes: 7
parts: [kubectl, kubelet, containerd]
explainedIn: [kubectl, kubelet, containerd]
cluster: { workers: 2 }
stops:
  - name: A cluster is several machines
    view: machines
    show: [kubectl, workers, scheduler, kubelet, containerd]
    intro: |-
      Docker runs containers on one machine. Kubernetes runs them on a group of machines, called a cluster, and chooses the machine for you. Each machine is a node.
      You talk to the cluster with `kubectl`. This cluster is a model inside your browser, so you cannot break anything.
    tasks:
      - text: Type `kubectl get nodes` in the terminal, and press Enter.
        until: { ran: kubectl get nodes }
        hints:
          - text: The terminal is the panel with the `$` prompt. Click into it first.
        solution: [kubectl get nodes]
      - text: Start the shop with `kubectl run shop --image=orrery/shop:1.0`. This is your `docker run -d --name shop`.
        until: { pods: shop, are: ready, where: { spec.containers.0.image: { contains: 'orrery/shop:1.0' } } }
        hints:
          - when: { pods: shop, where: { spec.containers.0.image: { not: 'orrery/shop:1.0' } } }
            text: This pod's image is not `orrery/shop:1.0`. Remove it with `kubectl delete pod shop`, and run it again.
          - when: [{ pods: all }, { pods: shop, count: 0 }]
            text: Your pod is not named `shop`. The name is the word after `run`.
          - text: The Tab key completes commands, and the Up arrow brings back the last one.
        solution: [kubectl run shop --image=orrery/shop:1.0]
    say: The cluster chose a node, pulled the image there and started the container. It wrapped the container in a pod, the smallest thing that Kubernetes runs.

  - name: Look at the pod
    intro: |-
      A pod is one or more containers that run on the same node and share one IP address. Most pods have just one container.
      Most commands have the form `kubectl VERB TYPE NAME`. Without a name, `get` lists all objects of that type.
    tasks:
      - text: List the pods with `kubectl get pods`, as you would with `docker ps`.
        until: { ran: kubectl get pods }
        solution: [kubectl get pods]
      - text: Add `-o wide` to that command, to see the pod's IP address and its node.
        until: { ran: kubectl get pods -o wide }
        solution: [kubectl get pods -o wide]
      - text: The verb `describe` is like `docker inspect`. Use it on the pod `shop`.
        until: { ran: kubectl describe pod, contains: 'Containers:' }
        hints:
          - when: { ran: kubectl describe shop, contains: resource type, latest: true }
            text: kubectl needs the type before the name, because a pod and other objects can have the same name.
          - text: The verb is `describe`, the type is `pod`, and the name is `shop`.
        solution: [kubectl describe pod shop]
    say: The Events at the end of `describe` list what happened to the pod, from the choice of its node to the start of its container. Look there first when something is wrong.

  - name: Logs, exec and ports
    intro: |-
      `logs` and `exec` work as in Docker, whichever node the pod is on. They need no type. In `exec`, two dashes separate kubectl's options from your command.
      The shop listens on port 8080. There is no `-p` to publish it, but `port-forward` opens a tunnel from your computer for testing.
    tasks:
      - text: Read the logs of `shop`.
        until: { ran: kubectl logs, contains: listening }
        hints:
          - text: With Docker it would be `docker logs shop`.
        solution: [kubectl logs shop]
      - text: Run a command inside the container, such as `kubectl exec shop -- hostname`.
        until: { ran: kubectl exec shop }
        solution: [kubectl exec shop -- hostname]
      - text: Open a tunnel in the background with `kubectl port-forward shop 8080:8080 &`. Then call the shop with `curl localhost:8080`.
        until: { output: Welcome to the shop }
        hints:
          - when: { ran: curl, contains: Failed to connect, latest: true }
            text: Nothing listens on that port of your computer. Start the tunnel first, with `&` at the end so that it keeps running.
          - text: If the prompt has not come back, the tunnel runs in the foreground. Press Ctrl-C, and start it again with `&` at the end.
        solution:
          - kubectl port-forward shop 8080:8080 &
          - sleep 1; curl localhost:8080
    say: The shop answered through the tunnel. Real users will reach it through a Service, which you write in lesson 4.

  - name: The process ends
    intro: In Docker, a container whose main process ends stays stopped, unless you gave it a restart policy.
    question:
      ask: We end the shop's process with `kill 1` inside the container. What happens?
      answers:
        - text: The pod stays there, with a stopped container
          misconception: Kubernetes leaves a stopped container alone, as Docker does by default.
          happens: { pods: shop, are: unready }
        - text: The container starts again in the same pod
          right: true
          happens: [{ pods: shop, are: old }, { restarts: shop }]
        - text: A new pod takes the place of the old one
          misconception: restart-is-new-pod
          happens: { pods: all, are: new }
      evidence: { text: 'RESTARTS has gone up, but AGE shows that this is still the same pod.', mark: 'ago)', look: [Pod/default/shop] }
    prepare:
      - kubectl get pod shop || kubectl run shop --image=orrery/shop:1.0
      - wait: { pods: shop, are: ready }
    do:
      - kubectl exec shop -- kill 1
      - sleep 15; kubectl get pods
    until: [{ restarts: shop }, { pods: shop, are: ready }]
    say: An agent on the node, the kubelet, restarts the containers of its pods. The pod keeps its name, its node and its address.

  - name: On your own
    intro: The shop will need a cache later. Try one now, with the commands that you have just met.
    tasks:
      - text: Run a pod named `cache` with the image `redis:7`.
        until: { pods: cache, are: ready, where: { spec.containers.0.image: { contains: redis } } }
        hints:
          - when: { pods: cache, where: { spec.containers.0.image: { not: 'redis:7' } } }
            text: The image of the pod `cache` is not `redis:7`. Remove it with `kubectl delete pod cache`, and run it again.
          - text: You started the shop with `kubectl run shop --image=orrery/shop:1.0`.
        solution: ['kubectl run cache --image=redis:7']
      - text: Run the command `redis-cli ping` inside it.
        until: { output: PONG }
        hints:
          - text: The form is `kubectl exec POD -- COMMAND`.
        solution: [kubectl exec cache -- redis-cli ping]
      - text: Remove the pod again. The verb is `delete`.
        afterPrevious: true
        until: { objects: Pod/cache, count: 0 }
        hints:
          - text: Like `describe`, `delete` needs the type and the name.
        solution: [kubectl delete pod cache]
    say: You can now run, inspect, enter and delete a pod. Next you will describe one in a file, which is how it is done in practice.

  - name: A deleted pod
    intro: You have seen that Kubernetes restarts a container that has ended. The shop's pod was created with `kubectl run`.
    question:
      ask: We delete a pod that was created with `kubectl run`. What is there a minute later?
      answers:
        - text: The same pod, with one more restart
          misconception: The kubelet restarts whole pods as it restarts containers.
          happens: { pods: shop, are: old }
        - text: A new pod on another node
          misconception: bare-pod-returns
          happens: { pods: all, are: new }
        - text: Nothing, the pod is gone for good
          right: true
          happens: { objects: Pod/shop, count: 0 }
      evidence: { text: 'No node has a pod named `shop` any more.', look: [node/kind-worker*] }
    do:
      - kubectl delete pod shop
      - sleep 60; kubectl get pods
    until: { objects: Pod/shop, count: 0 }
    say: Nobody replaces a pod that you created yourself, and the same is true when its node fails. A Deployment does that, as you will see in lesson 3.
