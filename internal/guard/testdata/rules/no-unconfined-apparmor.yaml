pass:
- case: profiles
  container: {securityContext: {appArmorProfile: {type: RuntimeDefault}}}
- case: a profile of the node
  pod: {securityContext: {appArmorProfile: {type: Localhost, localhostProfile: x}}}
- case: by annotation
  template: {annotations: {container.apparmor.security.beta.kubernetes.io/app: runtime/default, container.apparmor.security.beta.kubernetes.io/b: localhost/x, container.apparmor.security.beta.kubernetes.io/c: ""}}
fail:
- case: in the pod
  pod: {securityContext: {appArmorProfile: {type: Unconfined}}}
  want: ["AppArmor profile must be RuntimeDefault or Localhost (@.securityContext.appArmorProfile.type)"]
- case: in a container
  container: {securityContext: {appArmorProfile: {type: unconfined}}}
  want: ["AppArmor profile must be RuntimeDefault or Localhost (@.securityContext.appArmorProfile.type)"]
- case: by annotation
  template: {annotations: {container.apparmor.security.beta.kubernetes.io/app: unconfined, container.apparmor.security.beta.kubernetes.io/b: Unconfined}}
  want:
  - "AppArmor profile must be runtime/default or localhost/… (@.annotations[container.apparmor.security.beta.kubernetes.io/app])"
  - "AppArmor profile must be runtime/default or localhost/… (@.annotations[container.apparmor.security.beta.kubernetes.io/b])"
- case: a local profile named unconfined
  container: {securityContext: {appArmorProfile: {type: Localhost, localhostProfile: unconfined}}}
  want: ["AppArmor profile must not be unconfined (@.securityContext.appArmorProfile.localhostProfile)"]
- case: the same in a namespace of profiles, and by annotation
  pod: {securityContext: {appArmorProfile: {type: Localhost, localhostProfile: ":pods:unconfined"}}}
  want: ["AppArmor profile must not be unconfined (@.securityContext.appArmorProfile.localhostProfile)"]
- case: by annotation, as if it were one of the node
  template: {annotations: {container.apparmor.security.beta.kubernetes.io/app: localhost/unconfined}}
  want: ["AppArmor profile must be runtime/default or localhost/… (@.annotations[container.apparmor.security.beta.kubernetes.io/app])"]
