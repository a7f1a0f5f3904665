lesson: 2
revision: 3
title: A year later
description: The cluster has run for a year, and now kubectl fails.
topic: cluster
difficulty: medium
domains: [cka/architecture, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  days: 370..400
stops:
  - name: A year later
    prepare:
      - "ssh kind-control-plane faketime -f \"-$days\"d kubeadm certs renew apiserver"
      - "sleep 3"
    view: idea/cluster
    show: [kubectl, apiserver, workers]
    intro: "Nobody has upgraded this cluster for over a year. This morning, kubectl stopped working."
    goal:
      text: kubectl works again
      until: { succeeds: kubectl get nodes }
      seconds: 1
      also:
        - { succeeds: ssh kind-control-plane kubeadm certs check-expiration, contains: '<invalid>', count: 0 }
      unmet: kubectl works, but a certificate is still expired.
      symptom: kubectl get namespace default
      hints:
        - text: "Run `kubectl get nodes`, and read the error."
        - text: "On `kind-control-plane`, `kubeadm certs check-expiration` lists the certificates."
        - text: "Renew the API server’s certificate with `kubeadm certs renew`."
      solution:
        - "ssh kind-control-plane kubeadm certs renew apiserver"
      cause:
        view: idea/cluster
        look: [apiserver]
        commands:
          - run: "ssh kind-control-plane kubeadm certs check-expiration"
            mark: "<invalid>"
            text: The API server’s certificate has expired.
      wrongFixes:
        - text: The administrator’s certificate is not the one that has expired.
          do:
            - "ssh kind-control-plane kubeadm certs renew admin.conf"
    say: "kubeadm’s certificates last one year. `kubeadm upgrade` renews them, so a cluster that is upgraded regularly never sees this."
