clientImage: POSTGRES
greeting: hello
