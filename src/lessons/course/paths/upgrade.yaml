lesson: 2
revision: 3
title: Upgrade a cluster
description: You upgrade from 1.35 to 1.36, first the control plane and then the kubelets, one node at a time.
minutes: 7
parts: [apiserver, kubelet]
learned:
  - Upgrade one minor version at a time.
  - Upgrade the control plane, and then the kubelets.
  - Tell which version a node shows.
cluster: { version: '1.35', workers: 2, knownImagesOnly: true }
stops:
  - name: One version at a time
    view: machines
    show: [kubectl, control-planes, workers, kubelet, node-versions]
    prepare:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - wait: { pods: app=web, are: ready, count: 2 }
    intro: This cluster runs Kubernetes 1.35, and 1.37 is out. kubeadm is the tool that upgrades it.
    question:
      ask: We run `kubeadm upgrade apply v1.37.0 --force`. Which version does the API server have afterwards?
      answers:
        - text: 1.37, as we asked
          reply: Not even `--force` lets kubeadm skip a minor version.
          happens: { pods: component=kube-apiserver, namespace: kube-system, where: { spec.containers.0.image: { contains: v1.37 } } }
        - text: 1.35, as before
          right: true
          happens: { pods: component=kube-apiserver, namespace: kube-system, where: { spec.containers.0.image: { contains: v1.35 } } }
        - text: 1.36, as a first step
          reply: kubeadm does not choose another version for you.
          happens: { pods: component=kube-apiserver, namespace: kube-system, where: { spec.containers.0.image: { contains: v1.36 } } }
      evidence: { text: kubeadm refuses before it changes anything., mark: only 1 minor version at a time, look: [apiserver] }
    do:
      - ssh kind-control-plane kubeadm upgrade apply v1.37.0 --force
    until: { output: only 1 minor version at a time }
    say: Old and new components have to work together, so their difference in version, the skew, is limited. Go to 1.36 first, with the kubeadm of 1.36.

  - name: The control plane first
    intro: A kubelet must never be newer than the API server, so the control plane goes first. You point apt at the repository of 1.36, and install its kubeadm.
    question:
      ask: We run `kubeadm upgrade apply v1.36.3`. How many nodes show the new version afterwards?
      answers:
        - text: All three nodes
          reply: kubeadm does not upgrade the kubelets of the workers.
          happens: { objects: Node, count: 3, where: { status.nodeInfo.kubeletVersion: v1.36.3 } }
        - text: Only the control-plane node
          reply: Its API server is new, but its kubelet is not.
          happens: { objects: Node, count: 1, where: { status.nodeInfo.kubeletVersion: v1.36.3 } }
        - text: None of them
          right: true
          happens: { objects: Node, count: 3, where: { status.nodeInfo.kubeletVersion: v1.35.6 } }
      evidence: { text: The VERSION of a node is that of its kubelet., mark: v1.35.6, look: [node/kind-control-plane] }
    do:
      - ssh kind-control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update'
      - ssh kind-control-plane 'apt-mark unhold kubeadm; apt-get install -y kubeadm=1.36.3-1.1; kubeadm upgrade apply v1.36.3 -y'
      - kubectl -n kube-system rollout status daemonset/kube-proxy
      - kubectl version; kubectl get nodes
    until: { output: 'Server Version: v1.36.3' }
    say: kubeadm has upgraded the control plane, CoreDNS and kube-proxy. The kubelet is a package on each node, and kubeadm does not upgrade it.

  - name: A kubelet
    intro: You drain the control-plane node, which leaves its static pods in place. Then you install the new kubelet with apt, and restart it.
    question:
      ask: We upgrade and restart the kubelet of the control-plane node. What happens to the API server on that node?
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
      evidence: { text: 'The API server answers, and the node has the new version.', mark: v1.36.3, look: [apiserver] }
    do:
      - kubectl drain kind-control-plane --ignore-daemonsets
      - ssh kind-control-plane 'apt-mark unhold kubelet; apt-get install -y kubelet=1.36.3-1.1; systemctl restart kubelet'
      - kubectl uncordon kind-control-plane
      - sleep 15; kubectl get nodes
    until: { objects: Node/kind-control-plane, where: { status.nodeInfo.kubeletVersion: v1.36.3 } }
    say: containerd runs the containers, so they outlive a restart of the kubelet. The workers can wait, because a kubelet may be three minor versions behind.

  - name: A worker
    intro: Drain a worker before you upgrade it, so that its pods run elsewhere if something goes wrong.
    do:
      - ssh kind-worker 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update'
      - ssh kind-worker 'apt-mark unhold kubeadm; apt-get install -y kubeadm=1.36.3-1.1; kubeadm upgrade node'
      - kubectl drain kind-worker --ignore-daemonsets
      - ssh kind-worker 'apt-mark unhold kubelet; apt-get install -y kubelet=1.36.3-1.1; systemctl restart kubelet'
      - kubectl uncordon kind-worker
    until: { objects: Node/kind-worker, where: { status.nodeInfo.kubeletVersion: v1.36.3 } }
    say: The worker takes pods again. Repeat this for each of the other workers, and then you can go on to 1.37.
