export { fieldAt, buildForm } from './fields'
export { InstallForm, type DeployedValues, type InstallFormProps } from './install-form'
export { UnsavedTracker } from './unsaved'
export { parsePasted, type Pasted } from './pasted'
