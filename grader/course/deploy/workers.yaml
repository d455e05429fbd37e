# Workers on Kubernetes: they grade what `assay class update --workers` puts into the store, for as long as they run.
#
#     kubectl create secret generic assay --from-literal=store='postgresql://HOST/DATABASE?user=...&password=...' \
#         --from-file=course.key
#     kubectl create configmap assay-course --from-file=course.json    # add --from-file for each overrides file
#     kubectl apply -f grader/course/deploy/workers.yaml
#     kubectl scale deployment assay-worker --replicas=20
apiVersion: apps/v1
kind: Deployment
metadata:
  name: assay-worker
spec:
  replicas: 2
  selector:
    matchLabels: {app: assay-worker}
  template:
    metadata:
      labels: {app: assay-worker}
    spec:
      # What students wrote has no business with the cluster.
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
        - name: worker
          # The name under which you pushed the image. It must contain your lab pack, if you have one.
          image: assay
          # The worker reads course.json from here. The files that it names must be beside it.
          workingDir: /etc/assay
          # Rather none than one that student code could leave.
          args: [worker, --require-level, "2"]
          env:
            - name: ASSAY_STORE
              valueFrom:
                secretKeyRef: {name: assay, key: store}
            - name: ASSAY_COURSE_KEY
              value: /etc/assay/course.key
          resources:
            # A submission at a time for each processor; `assay worker --help` says how to have fewer.
            requests: {cpu: "2", memory: 2Gi}
            limits: {cpu: "2", memory: 3Gi, ephemeral-storage: 4Gi}
          securityContext:
            # Each submission runs as a user of its own, without any capability, behind Landlock and seccomp. To make it so
            # takes root and three capabilities, and a system call filter that lets Landlock pass, as the usual one does.
            # Labs in the standard runtime also need Linux 5.19 on the node, and a /tmp in which every user may write.
            runAsUser: 0
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
              add: [SETUID, SETGID, SETPCAP]
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - {name: course, mountPath: /etc/assay, readOnly: true}
      volumes:
        - name: course
          projected:
            defaultMode: 0400
            sources:
              - secret:
                  name: assay
                  items:
                    - {key: course.key, path: course.key}
              - configMap: {name: assay-course, optional: true}
