{{/*
All annotations are validated here. Each parser returns JSON with a list of errors, and never fails the render.
A peer that does not exist is only a warning and loses only its own grant, so that deleting one tenant does not lock out another.
Messages print tenant text with %+.80q, which truncates it and escapes it to ASCII.
*/}}

{{/* Arguments: values, ServiceAccount. */}}
{{- define "vault.parseAccount" }}
{{- $values := index . 0 }}{{ $account := index . 1 }}
{{- $prefix := print $values.bootstrap.annotationPrefix "/" }}
{{- $errors := list }}
{{- /* Without dots, names that are joined with dots cannot collide. */}}
{{- if not (regexMatch "^[-a-z0-9]{1,63}$" $account.name) }}
{{-   $errors = append $errors "the ServiceAccount name must have at most 63 characters and no dots" }}
{{- end }}
{{- $access := get $account.annotations (print $prefix "access") }}
{{- if not (has $access (list "read" "write")) }}
{{-   $errors = append $errors (printf "%saccess must be \"read\" or \"write\", got %+.80q" $prefix $access) }}
{{- end }}
{{- $warnings := list }}
{{- $missing := dict }}
{{- $peers := dict "share-with" dict "read-from" dict }}
{{- range $key, $text := omit $account.annotations (print $prefix "access") }}
{{-   $option := trimPrefix $prefix $key }}
{{-   if not (hasKey $peers $option) }}
{{-     $errors = append $errors (printf "unknown annotation %s; use access, share-with or read-from" $key) }}
{{-     break }}
{{-   end }}
{{-   if gt (len (splitList "," $text)) 100 }}
{{-     $errors = append $errors (printf "%s has more than 100 entries" $key) }}
{{-     continue }}
{{-   end }}
{{-   $others := without (splitList "," $values.knownTenants) $values.tenant "" }}
{{-   range splitList "," $text }}
{{-     if has (trim .) $others }}
{{-       $_ := set (get $peers $option) (trim .) true }}
{{-     else if and (ne (trim .) $values.tenant) (regexMatch "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$" (trim .)) }}
{{-       $_ := set $missing (print $option "/" (trim .)) true }}
{{-       $warnings = append $warnings (printf "%s: tenant %q does not exist, so this entry is ignored" $key (trim .)) }}
{{-     else }}
{{-       $errors = append $errors (printf "%s: %+.80q is not the name of another tenant" $key (trim .)) }}
{{-     end }}
{{-   end }}
{{- end }}
{{- $shareWith := get $peers "share-with" | keys | sortAlpha }}
{{- if and (hasKey $account.annotations (print $prefix "share-with")) (eq $access "read") }}
{{-   $errors = append $errors (printf "%sshare-with requires write access" $prefix) }}
{{- end }}
{{- $result := dict "name" $account.name "namespace" $account.namespace "errors" $errors "warnings" $warnings "missingPeers" $missing }}
{{- if not $errors }}
{{-   $_ := set $result "access" $access }}
{{-   $_ := set $result "role" (printf "%s.%s.%s" $values.tenant $account.namespace $account.name) }}
{{-   $_ := set $result "path" (print $account.namespace "/" $account.name) }}
{{-   $_ := set $result "shareWith" $shareWith }}
{{-   $_ := set $result "readFrom" (get $peers "read-from" | keys | sortAlpha) }}
{{- end }}
{{- toJson $result }}
{{- end }}

{{/* Arguments: values, Deployment, its parsed ServiceAccount or an empty dict. */}}
{{- define "vault.parseDeployment" }}
{{- $values := index . 0 }}{{ $deployment := index . 1 }}{{ $account := index . 2 }}
{{- $key := print $values.bootstrap.annotationPrefix "/secrets" }}
{{- $entries := get $deployment.annotations $key | splitList "," }}
{{- $unknown := omit $deployment.annotations $key | keys | sortAlpha }}
{{- $errors := list }}
{{- $warnings := list }}
{{- $secrets := dict }}
{{- if $unknown }}
{{-   $errors = list (printf "unknown annotation %s; use secrets" (first $unknown)) }}
{{- else if $deployment.podAnnotations }}
{{-   $errors = list (printf "%s has no effect on the pod template; annotate the Deployment" (keys $deployment.podAnnotations | sortAlpha | first)) }}
{{- else if not $account.role }}
{{-   $errors = list (printf "ServiceAccount %s has no Vault access; check its annotations" $deployment.serviceAccount) }}
{{- else if gt (len $entries) 100 }}
{{-   $errors = list (printf "%s has more than 100 entries" $key) }}
{{- else }}
{{-   range $entries }}
{{-     $entry := trim . }}
{{-     if not (regexMatch `^[a-z0-9]([-a-z0-9]*[a-z0-9])?=([-a-z0-9]+:)?\w[-.\w]*(/\w[-.\w]*)*$` $entry) }}
{{-       $errors = append $errors (printf "%s: expected NAME=PATH or NAME=TENANT:PATH, got %+.80q" $key $entry) }}
{{-       continue }}
{{-     end }}
{{-     $parts := regexSplit "[=:]" $entry -1 }}
{{-     $name := print $deployment.name "." (first $parts) }}
{{-     if hasKey $secrets $name }}
{{-       $errors = append $errors (printf "%s: duplicate name %+.80q" $key (first $parts)) }}
{{-     else if gt (len $name) 253 }}
{{-       $errors = append $errors (printf "%s: the Secret name for %+.80q is longer than 253 characters" $key (first $parts)) }}
{{-     else if eq (len $parts) 2 }}
{{-       $_ := set $secrets $name (dict "suffix" "" "key" (print $account.path "/" (last $parts))) }}
{{-     else if has (index $parts 1) $account.readFrom }}
{{-       $_ := set $secrets $name (dict "suffix" ".shared" "key" (printf "%s/%s/%s" (index $parts 1) $values.tenant (last $parts))) }}
{{-     else if hasKey $account.missingPeers (print "read-from/" (index $parts 1)) }}
{{-       $warnings = append $warnings (printf "%s: tenant %q does not exist, so %+.80q is ignored" $key (index $parts 1) (first $parts)) }}
{{-     else }}
{{-       $errors = append $errors (printf "%s: tenant %+.80q is not in the ServiceAccount's read-from annotation" $key (index $parts 1)) }}
{{-     end }}
{{-   end }}
{{- end }}
{{- dict "errors" $errors "warnings" $warnings "secrets" $secrets | toJson }}
{{- end }}
