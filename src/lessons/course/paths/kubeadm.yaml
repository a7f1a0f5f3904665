lesson: 2
revision: 3
title: A cluster from nothing
description: You turn two bare machines into a cluster with kubeadm, and see what each step adds.
minutes: 6
parts: [kubelet, apiserver, cni]
learned:
  - Build a cluster with kubeadm.
  - Explain why a new node is NotReady.
cluster: { version: '1.36', bare: true, workers: 1, knownImagesOnly: true }
stops:
  - name: The first node
    view: machines
    show: [kubectl, etcd, controller-manager, scheduler, control-planes, workers, kubelet, containerd]
    intro: These machines have containerd, the kubelet and kubeadm, but no cluster. `kubeadm init` writes certificates and manifests, and the kubelet starts the control plane from them.
    question:
      ask: We run `kubeadm init` on the first machine. What does `kubectl get nodes` show afterwards?
      answers:
        - text: One node, which is Ready
          reply: kubeadm leaves the choice of a pod network to you.
          happens: { objects: Node, where: { status.conditions.Ready.status: 'True' } }
        - text: One node, which is NotReady
          right: true
          happens: { objects: Node, count: 1, where: { status.conditions.Ready.status: 'False' } }
        - text: Both machines, which are NotReady
          reply: The control plane does not look for machines. Each has to join.
          happens: { objects: Node, count: 2 }
      evidence: { text: The node is there but NotReady., mark: NotReady, look: [node/kind-control-plane] }
    do:
      - ssh kind-control-plane kubeadm init --pod-network-cidr 10.244.0.0/16
      - kubectl get nodes
    until: { objects: Node/kind-control-plane }
    say: The control plane runs, but kubeadm installs no pod network. Without one, the kubelet reports that its node is not ready.

  - name: A pod network
    show: [kubectl, etcd, controller-manager, scheduler, control-planes, workers, kubelet, cni]
    objects: [DaemonSet]
    choices: { shelf: hidden }
    intro: A network plugin comes as a DaemonSet that writes a file to `/etc/cni/net.d` on each node. Ours is kindnet, and its manifest is on the node.
    do:
      - ssh kind-control-plane cat /kind/manifests/default-cni.yaml | kubectl apply -f -
    until: { objects: Node/kind-control-plane, where: { status.conditions.Ready.status: 'True' } }
    say: The node is Ready, and CoreDNS can start.

  - name: A worker joins
    choices: { shelf: hidden }
    intro: '`kubeadm token create --print-join-command` prints a command for the new machine. Its token lets that machine ask for a certificate.'
    question:
      ask: We run the join command on the worker. Does it get a pod network too?
      answers:
        - text: No, we have to apply the manifest again
          reply: A DaemonSet also covers nodes that join later.
          happens: { objects: Node/kind-worker, where: { status.conditions.Ready.status: 'False' } }
        - text: No, workers do not need one
          reply: Every node needs the plugin, to give its pods addresses.
          happens: { pods: app=kindnet, namespace: kube-system, count: 1 }
        - text: Yes, the DaemonSet starts a pod there
          right: true
          happens: { pods: app=kindnet, namespace: kube-system, count: 2 }
      evidence: { text: The worker has become Ready by itself., mark: kind-worker, look: [node/kind-worker] }
    do:
      - ssh kind-worker $(ssh kind-control-plane kubeadm token create --print-join-command)
      - sleep 25; kubectl get nodes
    until: { objects: Node/kind-worker, where: { status.conditions.Ready.status: 'True' } }
    say: The worker's kubelet registered its node, and the DaemonSets did the rest.
