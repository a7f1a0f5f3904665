lesson: 1
title: Where the releases disagree
cluster: { workers: 1 }
files:
  broken-menu.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: Dishes } }'
  menu.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: dishes } }'
stops:
  - name: Tasks
    prepare:
      - kubectl create configmap kept
      - kubectl create configmap noted
    tasks:
      - text: Create a ConfigMap.
        until: { ran: kubectl create configmap }
        solution: [kubectl create configmap mine]
      - text: Create the namespace `shop`.
        until: { output: namespace/shop created }
        solution: [kubectl create namespace shop]
      - text: Run nginx.
        until: { objects: Pod/web, where: { spec.containers.0.image: 'nginx:1.27' } }
        solution: [kubectl run web --image=nginx:1.27]
      - text: Give `kept` a label.
        until: { objects: ConfigMap/kept, are: old, where: { metadata.labels.a: b } }
        solution: [kubectl label configmap kept a=b]
      - text: Correct `broken-menu.yaml`, and apply it.
        until: { objects: ConfigMap/dishes }
        solution: [kubectl apply -f menu.yaml]
      - text: Create a Secret, and leave `noted` alone.
        until: [{ objects: Secret/key }, { writes: ConfigMap/noted, count: 0 }]
        solution: [kubectl create secret generic key]
  - name: Goal
    prepare:
      - kubectl create deployment shop --image=nginx:1.27
      - kubectl create service nodeport shop --tcp=80:81
      - kubectl run box --image=busybox:1.36 -- sleep 3600
      - wait: { pods: app=shop, are: ready }
      - users: { to: Service/default/shop, perSecond: 2 }
    goal:
      text: The shop answers.
      hints: [{ text: Look. }, { text: Think. }, { text: Fix the port. }]
      solution: ['kubectl patch service shop -p ''{"spec":{"ports":[{"port":80,"targetPort":80}]}}''']
