contexts:
  - name: staging
    url: https://staging.example.org
  - name: home
    url: https://media.example.org
context: home
