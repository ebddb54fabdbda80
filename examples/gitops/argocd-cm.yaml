# Merge this into Argo CD's configuration:
#   kubectl patch configmap argocd-cm -n argocd --patch-file argocd-cm.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.zaentrum.io_ZaentrumAddon: &health |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled, reconciling = conditions.Ready, conditions.Stalled, conditions.Reconciling

    if ready == nil or status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "waiting for the controller"}
    elseif stalled ~= nil and stalled.status == "True" then
      return {status = "Degraded", message = stalled.message}
    elseif (obj.spec or {}).suspend then
      return {status = "Suspended", message = ready.message}
    elseif reconciling ~= nil and reconciling.status == "True" then
      return {status = "Progressing", message = reconciling.message}
    elseif ready.status == "True" then
      return {status = "Healthy", message = ready.message}
    end
    return {status = "Progressing", message = ready.message}
  resource.customizations.health.templates.zaentrum.io_TemplateInstance: *health
  resource.customizations.health.services.zaentrum.io_CapabilityRequest: *health
  resource.customizations.health.services.zaentrum.io_PostgresCluster: *health
  resource.customizations.health.services.zaentrum.io_ClickHouseInstance: *health
  resource.customizations.health.services.zaentrum.io_RedisInstance: *health
  resource.customizations.health.services.zaentrum.io_MeilisearchInstance: *health
  resource.customizations.health.services.zaentrum.io_Gateway: *health
  resource.customizations.health.services.zaentrum.io_ChatUI: *health
