lesson: 1
title: Upgrade a cluster
description: You upgrade the control plane with kubeadm, and then the kubelets, one node at a time.
minutes: 5
parts: [apiserver, kubelet]
learned:
  - Upgrade the control plane, and then the kubelets.
  - Tell which version a node shows.
cluster: { workers: 2 }
stops:
  - name: The control plane first
    view: machines
    prepare:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - wait: { pods: app=web, are: ready, count: 2 }
    intro: A kubelet may be older than the API server, so an upgrade begins with the control plane. First you install the new kubeadm, which then replaces the static pods.
    question:
      ask: We run `kubeadm upgrade apply v1.35.7`. How many nodes show the new version afterwards?
      answers:
        - text: All three nodes
          reply: kubeadm only changes the machine on which you run it.
          happens: { objects: Node, count: 3, where: { status.nodeInfo.kubeletVersion: v1.35.7 } }
        - text: Only the control-plane node
          reply: Its API server is new, but its kubelet is not.
          happens: { objects: Node, count: 1, where: { status.nodeInfo.kubeletVersion: v1.35.7 } }
        - text: None of them
          right: true
          happens: { objects: Node, count: 3, where: { status.nodeInfo.kubeletVersion: v1.35.6 } }
      evidence: { text: The VERSION of a node is that of its kubelet., mark: v1.35.6, look: [node/kind-control-plane] }
    do:
      - ssh kind-control-plane 'apt-mark unhold kubeadm; apt-get install -y kubeadm=1.35.7-1.1; kubeadm upgrade apply v1.35.7 -y'
      - kubectl version; kubectl get nodes
    until: { output: 'Server Version: v1.35.7' }
    say: The API server has the new version. The kubelet is a package on each node, and kubeadm does not touch it.

  - name: A kubelet
    intro: You install the new kubelet with apt, and restart it.
    question:
      ask: We restart the kubelet of the control-plane node in the new version. What happens to the API server on that node?
      answers:
        - text: It keeps running
          right: true
          happens: { restarts: component=kube-apiserver, namespace: kube-system, count: 0 }
        - text: Its container restarts
          reply: The new kubelet finds the container running, and leaves it alone.
          happens: { restarts: component=kube-apiserver, namespace: kube-system }
        - text: It stays down
          reply: It never goes down, because it is not a child process of the kubelet.
          happens: { running: apiserver, count: 0 }
      evidence: { text: 'The API server answers, and the node has the new version.', mark: v1.35.7, look: [apiserver] }
    do:
      - ssh kind-control-plane 'apt-mark unhold kubelet; apt-get install -y kubelet=1.35.7-1.1; systemctl restart kubelet'
      - sleep 15; kubectl get nodes
    until: { objects: Node/kind-control-plane, where: { status.nodeInfo.kubeletVersion: v1.35.7 } }
    say: containerd runs the containers, so they outlive a restart of the kubelet. The workers now have an older version than the control plane, which is allowed.

  - name: A worker
    intro: Drain a worker before you upgrade it, so that its pods run elsewhere if something goes wrong.
    do:
      - kubectl drain kind-worker --ignore-daemonsets
      - ssh kind-worker 'apt-mark unhold kubeadm kubelet; apt-get install -y kubeadm=1.35.7-1.1 kubelet=1.35.7-1.1; kubeadm upgrade node; systemctl restart kubelet'
      - kubectl uncordon kind-worker
    until: { objects: Node/kind-worker, where: { status.nodeInfo.kubeletVersion: v1.35.7 } }
    say: The worker takes pods again. Repeat these three commands for each of the other workers.
