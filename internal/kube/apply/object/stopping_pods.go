package object

// AnnotationStoppingPods on a Service names the pods that the operator was last about to stop, separated by commas. Only a
// change of its value has an effect: the proxy stops sending requests to those pods.
const AnnotationStoppingPods = "zaentrum.io/stopping-pods"
