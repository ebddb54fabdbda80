standIn:
  version: v1alpha1
  crds:
    litellminstances.litellm.palena.ai: LiteLLMInstance
    litellmvirtualkeys.litellm.palena.ai: LiteLLMVirtualKey
