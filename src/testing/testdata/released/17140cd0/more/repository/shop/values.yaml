web: {replicaCount: 2, resources: {}}
ingress: {enabled: false}
networkPolicy: {enabled: false}
