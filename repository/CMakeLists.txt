# What needs both the import and the analyses: tested patches, and the gate of a pull request.
chokepoint_layer(repository LIGHT PUBLIC chokepoint::analysis chokepoint::import PRIVATE fmt::fmt)
