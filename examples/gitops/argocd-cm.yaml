# Merge this into Argo CD's configuration:
#   kubectl patch configmap argocd-cm -n argocd --patch-file argocd-cm.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.zaentrum.io_ZaentrumAddon: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled

    if ready == nil or status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "waiting for the operator"}
    elseif stalled ~= nil and stalled.status == "True" then
      return {status = "Degraded", message = stalled.message}
    elseif obj.spec.suspend then
      return {status = "Suspended", message = ready.message}
    elseif ready.status == "True" then
      return {status = "Healthy", message = ready.message}
    end
    return {status = "Progressing", message = ready.message}
  resource.customizations.health.templates.zaentrum.io_TemplateInstance: |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "waiting for the template controller"}
    elseif status.phase == "Failed" or status.heldPrune ~= nil then
      return {status = "Degraded", message = status.message}
    elseif status.phase == "Planned" then
      return {status = "Suspended", message = status.message}
    elseif status.phase ~= "Ready" then
      return {status = "Progressing", message = status.message}
    end

    local failed, pending = {}, {}
    for child, phase in pairs((status.outputs or {}).childPhase or {}) do
      if phase == "Failed" then
        table.insert(failed, child)
      elseif phase ~= "Ready" and phase ~= "Planned" then
        table.insert(pending, child)
      end
    end
    table.sort(failed)
    table.sort(pending)
    if #failed > 0 then
      return {status = "Degraded", message = #failed .. " failed, including " .. failed[1]}
    elseif #pending > 0 then
      return {status = "Progressing", message = #pending .. " pending, including " .. pending[1]}
    end
    return {status = "Healthy", message = status.message}
