lesson: 2
revision: 3
title: Connection refused
description: kubectl cannot reach the cluster after an edit.
topic: cluster
difficulty: hard
domains: [cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  typo: [authorisation-mode, authorization-modes, authorization-node]
stops:
  - name: Connection refused
    prepare:
      - "ssh kind-control-plane sed -i s/authorization-mode/$typo/ /etc/kubernetes/manifests/kube-apiserver.yaml"
      - "sleep 8"
    view: idea/cluster
    show: [kubectl, apiserver, workers]
    assumes: { say: [nodes] }
    intro: "Somebody has edited the flags of the API server on `kind-control-plane`. Now kubectl gets no answer."
    goal:
      text: kubectl works again
      until: { succeeds: kubectl get nodes }
      seconds: 1
      also:
        - { file: /etc/kubernetes/manifests/kube-apiserver.yaml, node: kind-control-plane, contains: [--authorization-mode, Node, RBAC] }
        - { can: list secrets, as: stranger, count: 0 }
      unmet: kubectl works, but the API server has to check permissions as it did before.
      symptom: kubectl get namespace default
      hints:
        - text: "kubectl cannot help you. Run `ssh kind-control-plane`, then `crictl ps -a`."
        - text: "`crictl logs ID` shows why a container has exited."
        - text: "Correct the flag in `/etc/kubernetes/manifests/kube-apiserver.yaml`."
      solution:
        - "ssh kind-control-plane sed -i s/$typo/authorization-mode/ /etc/kubernetes/manifests/kube-apiserver.yaml"
      cause:
        view: idea/cluster
        look: [apiserver]
        commands:
          - run: "ssh kind-control-plane 'cat /var/log/pods/*kube-apiserver*/*/*.log'"
            mark: "unknown flag"
            text: The API server does not know one of its flags, and exits.
      wrongFixes:
        - text: The kubelet starts the same manifest again.
          do:
            - "ssh kind-control-plane systemctl restart kubelet"
    say: "The API server exited because of a misspelled flag. Without an API server, `crictl` and `/var/log/pods` on the node are where you read logs."
