tls:
  stores:
    default:
      defaultCertificate: {certFile: "{{.ServerCert}}", keyFile: "{{.ServerKey}}"}
