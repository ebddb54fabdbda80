# zae sends the addon's requests to port 80 of this Service. It selects the same pods as the dependency's own.
apiVersion: v1
kind: Service
metadata:
  name: "notes-primary"
spec:
  selector:
    app: "notes"
    release: "{{ .Release.Name }}"
  ports:
    - name: http
      port: 80
      targetPort: 8080
