package io.paddock.server.admin.monitor;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.ReflectionException;

/** A management bean whose attributes are functions. No attribute can be set, and its operations only read. */
final class ReadOnlyBean implements DynamicMBean {

    private static final MBeanParameterInfo[] NO_PARAMETERS = {};

    private final String description;
    private final SortedMap<String, Value> attributes = new TreeMap<>();
    private final SortedMap<String, Value> operations = new TreeMap<>();

    private record Value(Class<?> type, Supplier<Object> current) {}

    ReadOnlyBean(String description) {
        this.description = description;
    }

    ReadOnlyBean text(String name, Supplier<String> value) {
        attributes.put(name, new Value(String.class, value::get));
        return this;
    }

    ReadOnlyBean integer(String name, IntSupplier value) {
        attributes.put(name, new Value(int.class, value::getAsInt));
        return this;
    }

    ReadOnlyBean number(String name, LongSupplier value) {
        attributes.put(name, new Value(long.class, value::getAsLong));
        return this;
    }

    ReadOnlyBean decimal(String name, DoubleSupplier value) {
        attributes.put(name, new Value(double.class, value::getAsDouble));
        return this;
    }

    ReadOnlyBean flag(String name, BooleanSupplier value) {
        attributes.put(name, new Value(boolean.class, value::getAsBoolean));
        return this;
    }

    ReadOnlyBean integerOperation(String name, IntSupplier value) {
        operations.put(name, new Value(int.class, value::getAsInt));
        return this;
    }

    ReadOnlyBean numberOperation(String name, LongSupplier value) {
        operations.put(name, new Value(long.class, value::getAsLong));
        return this;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        Value value = attributes.get(name);
        if (value == null) {
            throw new AttributeNotFoundException(name);
        }
        return value.current().get();
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList found = new AttributeList();
        for (String name : names) {
            Value value = attributes.get(name);
            if (value != null) {
                found.add(new Attribute(name, value.current().get()));
            }
        }
        return found;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " cannot be set; change zoo.cfg");
    }

    @Override
    public AttributeList setAttributes(AttributeList wanted) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String name, Object[] arguments, String[] signature) throws ReflectionException {
        Value operation = operations.get(name);
        if (operation == null) {
            throw new ReflectionException(new NoSuchMethodException(name));
        }
        return operation.current().get();
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return new MBeanInfo(
                ReadOnlyBean.class.getName(),
                description,
                attributes.entrySet().stream()
                        .map(each -> new MBeanAttributeInfo(
                                each.getKey(), each.getValue().type().getName(), each.getKey(), true, false, false))
                        .toArray(MBeanAttributeInfo[]::new),
                null,
                operations.entrySet().stream()
                        .map(each -> new MBeanOperationInfo(
                                each.getKey(),
                                each.getKey(),
                                NO_PARAMETERS,
                                each.getValue().type().getName(),
                                MBeanOperationInfo.INFO))
                        .toArray(MBeanOperationInfo[]::new),
                null);
    }
}
